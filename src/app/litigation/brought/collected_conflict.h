/* One conflict between sources while it is found: what each of them says, masked, in words and as
 * rows for pages. */
#pragma once
#include "app/litigation/suit_findings.h"
#include "app/loan/loan_facts.h"
#include "app/record/collected.h"
#include "compliance/masking.h"

struct conflict {
    enum finding id;
    bool         is_harmless; /* a notice, whatever its row says */
    enum mask    mask;
    struct buf   words;    /* begun by the caller: what is not the same */
    json_t      *values;   /* [{"value","source"}]; NULL: nobody has said anything yet */
    struct buf   first;    /* masked, of the first source */
    bool         is_clear; /* another one differs from it although both are masked */
};
void conflict_fini(struct conflict *c); /* for DEFER */

/* One source's value; empty: it says that there is none. source is taken over. Words are masked; so
 * are rows, but for addresses, of which people have to say which one holds. */
enum gz_err conflict_say(struct conflict *c, struct bytes value, json_t *source);
/* It becomes a finding. remedy: 请…; NULL: that of its row. */
enum gz_err conflict_tell(struct suit_findings *out, struct conflict *c, const char *remedy);

typedef bool (*conflict_sameness)(struct bytes ours, struct bytes theirs);

/* Does a system still say what a correction of this field has replaced? Where the record said
 * nothing before, that is whatever it says. */
bool conflict_is_outdated(const struct loan_facts *f, const struct voucher_record *r,
                          const char *field, struct bytes theirs, conflict_sameness is_same);

/* The remedy of such a one, which is a notice. */
extern const char conflict_outdated_remedy[];

/* A record of the loan as a source. A new reference. */
json_t      *record_source(const struct loan_facts *f, const struct voucher_record *r);
/* What a card says under this name; name NULL: nothing. */
struct bytes card_text(const json_t *card, const char *name);

/* Amounts, terms, guarantors, repayments, files and the state of the loan. */
enum gz_err collected_compare_loan(const struct loan_facts *f, const json_t *suit,
                                   const json_t *collected, struct suit_findings *out);
/* Its notes: amounts, days, and those that one side alone has. */
enum gz_err collected_compare_notes(const struct loan_facts *f, const json_t *suit,
                                    const json_t *cards, struct suit_findings *out);
/* How the loan is secured. Comes last: where guarantors differ by name, that has been said. */
enum gz_err collected_compare_securities(const struct loan_facts *f, const json_t *suit,
                                         const json_t *collected, struct suit_findings *out);
