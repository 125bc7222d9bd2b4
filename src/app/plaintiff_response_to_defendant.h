/* The plaintiff's written responses to a defendant's documents that the court has forwarded: an
 * opinion on an exhibit (质证意见), or a reply to a challenge of jurisdiction. Both bank and court
 * read a suit's docket with these functions. They use neither the clock nor the database. */
#pragma once
#include "app/docket_decoding.h"

/* The name of the JSON field in which the docket entry of a plaintiff's response lists the
 * defendants' documents that it answers. */
#define RESPONDS_TO "responds_to"

enum plaintiff_response_kind { RESPONSE_OPINION, RESPONSE_REPLY, RESPONSE_KINDS };
#define RESPONSE_OPINION_CODE "evidence_opinion"
#define RESPONSE_REPLY_CODE   "jurisdiction_reply"
/* Returns the code for this type of response. The code is both the `kind` of the response's filing
 * and the name under which its document is attached. */
const char                  *plaintiff_response_kind_code(enum plaintiff_response_kind kind);
/* Returns the type of plaintiff's response that a filing with this code is, or RESPONSE_KINDS if
 * the filing is not a response. */
enum plaintiff_response_kind plaintiff_response_kind_from_code(struct bytes code);

/* An opinion on an exhibit takes one of three stances on each of three points: authenticity,
 * legality and relevance. In a filing's JSON, each point is a field whose value is the stance. */
enum { OPINION_POINTS = 3, OPINION_STANCES = 3 };
struct evidence_opinion_code_label {
    const char *code, *label;
};
extern const struct evidence_opinion_code_label opinion_points[OPINION_POINTS],
    opinion_stances[OPINION_STANCES];
/* Whether an opinion on an exhibit takes any stance other than "admitted", and so needs reasons. */
bool    evidence_opinion_has_objection(const json_t *response);
/* Returns, as a new Chinese string, whether the plaintiff's opinion accepts an exhibit's
 * authenticity, legality and relevance. The string is empty for a reply on jurisdiction. */
json_t *evidence_opinion_text(const json_t *response);

/* Identifies a defendant's document in the docket and in a response. */
struct defendant_document_ref {
    int     party_number;    /* The defendant's 1-based position among the case's participants. */
    int64_t document_number; /* The document's number among the documents of that defendant. */
};
static inline bool defendant_document_ref_eq(struct defendant_document_ref a,
                                             struct defendant_document_ref b)
{
    return a.party_number == b.party_number && a.document_number == b.document_number;
}
/* Decodes the reference to a defendant's document. In JSON it is an object with the fields "party"
 * and "paper". Other fields are ignored. */
struct defendant_document_ref defendant_document_ref_decode(const json_t *object);
json_t                       *defendant_document_ref_json(struct defendant_document_ref key);
/* Returns the last object in the list that refers to the same defendant's document as `key`, or
 * NULL. The result is borrowed. */
json_t *defendant_document_ref_find(const json_t *list, struct defendant_document_ref key);

/* A docket entry that may forward a defendant's document to the plaintiff, together with its case's
 * status JSON and docket. */
struct defendant_document_docket_entry {
    const json_t              *status;
    const struct docket       *docket;
    const struct docket_entry *entry;
};
/* Returns how the plaintiff may respond to the defendant's document in this docket entry: with an
 * opinion on evidence, or a reply to a jurisdiction objection. Returns RESPONSE_KINDS if no
 * response is possible. */
enum plaintiff_response_kind plaintiff_response_kind_for_document(
    struct defendant_document_docket_entry f);
struct defendant_document_ref defendant_document_ref_from_docket(
    struct defendant_document_docket_entry f);
/* Whether the plaintiff can still respond to the defendant's document: the document allows a
 * response, the docket has none yet, and a response could still matter. */
bool forwarded_document_awaits_response(struct defendant_document_docket_entry f);
