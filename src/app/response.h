/* The plaintiff's written responses to papers that the court has forwarded from a defendant: an
 * opinion on his exhibit (质证意见) and a reply to his challenge of jurisdiction. The bank and the
 * court both read a suit's docket with these functions. No clock and no store. */
#pragma once
#include "app/docket.h"

/* The member of the filer's docket entry that lists the papers to which a filing responds. */
#define RESPONDS_TO "responds_to"

enum response_kind { RESPONSE_OPINION, RESPONSE_REPLY, RESPONSE_KINDS };
#define RESPONSE_OPINION_CODE "evidence_opinion"
#define RESPONSE_REPLY_CODE   "jurisdiction_reply"
/* The kind of its filing, which is also the slot of its document. */
const char        *response_kind_code(enum response_kind kind);
/* RESPONSE_KINDS: a filing of this kind is no response. */
enum response_kind response_kind_of(struct bytes code);

/* An opinion takes one of the stances on each of the points. In a filing, a point's code is a
 * member of the response, and a stance's code is its value. */
enum { OPINION_POINTS = 3, OPINION_STANCES = 3 };
struct opinion_term {
    const char *code, *label;
};
extern const struct opinion_term opinion_points[OPINION_POINTS], opinion_stances[OPINION_STANCES];
/* Whether a response of a filing has a stance other than "admitted", which needs reasons. */
bool                             opinion_objects(const json_t *response);
/* A new string such as 真实性认可，合法性认可，关联性不认可. It is empty for a reply. */
json_t                          *opinion_words(const json_t *response);

/* A defendant's paper, as the docket and a response name it. */
struct paper_key {
    int     party; /* his place among the participants, from 1 */
    int64_t paper; /* its number among his papers */
};
static inline bool paper_key_eq(struct paper_key a, struct paper_key b)
{
    return a.party == b.party && a.paper == b.paper;
}
/* A key in JSON is an object with the members "party" and "paper". Others are ignored. */
struct paper_key paper_key_decode(const json_t *object);
json_t          *paper_key_json(struct paper_key key);
/* The last object of the list that has this key, borrowed. NULL: there is none. */
json_t          *paper_key_find(const json_t *list, struct paper_key key);

/* One entry of a status, with the docket that was decoded from that status. */
struct forwarded {
    const json_t              *status;
    const struct docket       *docket;
    const struct docket_entry *entry;
};
/* The response that the entry's paper allows. RESPONSE_KINDS: none, or it forwards no paper. */
enum response_kind forwarded_response_kind(struct forwarded f);
struct paper_key   forwarded_key(struct forwarded f);
/* Whether the paper allows a response, the docket has none yet, and it can still matter. */
bool               forwarded_is_open(struct forwarded f);
