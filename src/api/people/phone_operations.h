/* The operations of phone_site.h, and what they share. */
#pragma once
#include "api/people/phone_site.h"
#include "app/litigation/filing/party_pay.h"
#include "app/loan/loan_people.h"

/* What one call reads with. */
struct phone_view {
    const struct bank *bank;
    struct db         *db;
    const json_t      *suit_settings; /* NULL: there are none */
};

/* How somebody stands with a loan, and in its suit if one was served on him. */
struct phone_suit {
    struct served_suit   served;    /* its `suit` is NULL if there is none */
    bool                 is_unread; /* a court's status cannot be read, so nobody knows */
    struct loan_facts    facts;
    struct loan_person   me;
    struct loan_history *history; /* NULL: it cannot be counted */
    struct party_pay     pay;
    struct court_news    news; /* only with a suit, as the next */
    json_t              *debt; /* party_debt.h */
};
void phone_suit_fini(struct phone_suit *s); /* for DEFER */

/* facts move into *out, which starts as {0}. */
enum gz_err phone_suit_of(const struct phone_view *s, struct time now, struct loan_facts *facts,
                          const struct loan_person *me, struct phone_suit *out);
/* Sets `pay`, `pay_ground` and, under a 调解书, `instalments` in a page's answer. */
enum gz_err phone_add_pay(const struct phone_suit *p, json_t *answer);
/* Who he is by his account. */
enum gz_err phone_person(const struct account *who, uint8_t out[PERSON_HASH_SIZE]);
/* The court has not ended it: something can still be said. */
bool        phone_suit_is_open(const struct served_suit *s);
/* His stage with its days and sums; how he answers for another's debt by the complaint, or null;
 * how new the courts' word is. New references. */
json_t     *phone_standing_json(const struct phone_suit *p);
json_t     *phone_guarantee_json(const struct phone_suit *p);
json_t     *phone_court_news_json(const struct court_news *news);
/* "borrower", "owner", "guarantor", "pledger". */
const char *phone_role_name(enum person_role r);

enum gz_err phone_get_home(const struct phone_view *s, struct page_call *call, json_t **answer);
enum gz_err phone_suit_json(const struct phone_view *s, const struct phone_suit *p,
                            json_t **answer);
enum gz_err phone_steps_json(const struct phone_suit *p, json_t **answer);
/* Item n, from 1. GZ_DENIED: it shows somebody else's identity. */
enum gz_err phone_get_evidence(const struct phone_view *s, const struct phone_suit *p, size_t n,
                               bool is_certificate, struct page_call *call);
/* How soon an item was fixed (app/verify/report_fixing.h). A new reference; NULL: not known. */
json_t     *phone_evidence_fixing(const struct phone_view *s, const struct phone_suit *p,
                                  const json_t *item);
/* Is it about another person's identity? A defendant gets that paper from the court alone. */
bool        phone_is_of_another(const struct phone_suit *p, const json_t *item);

/* Whether this person speaks for the borrower. */
bool        phone_may_settle(const struct loan_facts *f, const struct loan_person *me);
/* Sets `settlement` in a loan of the home page, if it has one or is overdue. */
enum gz_err phone_add_settlement(const struct phone_view *v, const struct loan_facts *f,
                                 bool is_overdue, json_t *loan);
/* Both are page handlers for a struct phone_site. */
enum gz_err phone_get_settlement(void *site, struct page_call *call, json_t **answer);
enum gz_err phone_post_settlement(void *site, struct page_call *call, json_t **answer);
