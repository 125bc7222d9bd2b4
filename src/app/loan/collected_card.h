/* Making one card of collected.h: what a page or a paper says, as suits write it. */
#pragma once
#include "app/record/collected.h"
#include "document/recognition/recognition.h"
#include "robot/suit_terms.h"

enum { CARD_PAPER_IDENTITY, CARD_PAPER_LICENCE, CARD_PAPERS };
/* Papers of which a suit can use something, and the fields that say whose they are. */
extern const struct card_paper {
    enum recognition_kind kind;
    enum collected_card   about;
    const char           *number, *name;
    const char           *party_number, *party_name; /* the same in a party's record */
} card_papers[CARD_PAPERS];

/* Where cards go. */
struct cards {
    const struct suit_terms *terms;
    json_t                  *list, *unknown; /* arrays; the caller's */
};

/* values is taken over; where: {"page","at","picture"}; of: of a customer, else "". */
enum gz_err card_add(const struct cards *c, const char *about, const char *of, const char *system,
                     const json_t *where, json_t *values);
/* What has no counterpart, with where it stood on the card and what to do. */
enum gz_err card_tell_unknown(const struct cards *c, const json_t *card, const char *label,
                              const json_t *value, const char *remedy);
