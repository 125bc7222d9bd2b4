/* Decodes a filing (申请): one line of JSON with a filer's request to a court. The courts' filing
 * API defines the schema. Pure. */
#pragma once
#include "base/money.h"
#include "core/crypto/hash.h"
#include "litigation/filing_validation_errors.h"
#include "litigation/filing_settlement_plan.h"

enum {
    FILING_REFERENCE_MAX = 64,
    FILING_CODE_MAX = 64,
    FILING_COURT_MAX = 8, /* the most bytes in a court code: a Chinese character and four digits */
    FILING_LINE_MAX = 262144,
    FILING_SUBJECTS_MAX = 100,
    FILING_PARTIES_MAX = 100,
    FILING_DOCUMENTS_MAX = 100,
    FILING_EVIDENCE_MAX = 1000,
    FILING_ASSETS_MAX = 100,
    FILING_REPLIES_MAX = 100,
    FILING_RESPONSES_MAX = 100,
    FILING_RECORDS_MAX = 1000, /* the most records in one item of evidence */
    FILING_SCANS_MAX = 100,    /* the most scans that are bound into one */
};

struct json_node; /* defined in core/json_tree.h */

enum filing_party_role {
    ROLE_ABSENT,
    ROLE_PLAINTIFF,
    ROLE_DEFENDANT,
    ROLE_THIRD_PARTY,
    ROLE_AGENT
};

/* One string of a JSON list in a filing, with its index in that list. In all structs of this
 * header, a missing or invalid field is empty. */
struct filing_text_list_item {
    struct bytes text;
    size_t       list_index;
};
struct filing_party {
    /* `role` is an enum filing_party_role. `type` is 1 for a person, 2 for an organisation. */
    uint64_t                role, type;
    struct bytes            name, id_number, address, phone;
    const struct json_node *elements;
    size_t                  list_index;
};
struct filing_optional_sm3_hash {
    bool        is_given;
    struct hash sm3;
};
struct filing_attached_document {
    struct bytes                    document_type, name;
    struct filing_optional_sm3_hash file_hash;
    size_t                          list_index;
};
struct source_record_certificate_hash {
    struct filing_optional_sm3_hash certificate;
    size_t                          list_index;
};
struct filing_scan {
    struct filing_optional_sm3_hash file_hash, certificate_hash;
    size_t                          list_index;
};
struct filing_evidence {
    uint64_t                        number; /* the item's number in the evidence list; 0: missing */
    struct bytes                    name, source, proves;
    struct filing_optional_sm3_hash file_hash, certificate_hash;
    size_t                          records_n, scans_n;
    const struct source_record_certificate_hash *records;
    const struct filing_scan                    *scans;
    size_t                                       list_index;
};
struct filing_asset_to_freeze {
    /* `number` is the asset's number in the list. `kind` is 1 for a bank deposit, 2 for movable
     * property, 3 for other property. Each is 0 if missing. */
    uint64_t     number, kind;
    struct bytes name;
    bool         is_renewal;
    size_t       list_index;
};
struct reply_to_missing_material_request {
    struct bytes reason_code,
        text; /* the filer's answer to the court's request for missing material */
    size_t list_index;
};
enum opinion_on_opposing_evidence { FILING_ADMITTED = 1, FILING_DENIED, FILING_UNCONFIRMED };
/* The plaintiff's response to a defendant's document that the court has forwarded. */
struct filing_response_to_defence {
    uint64_t     party, paper;
    /* The plaintiff's opinion on the document's authenticity, legality and relevance, each an enum
     * opinion_on_opposing_evidence. */
    uint64_t     stances[3];
    struct bytes text;
    size_t       at;
};
struct filing {
    struct bytes reference, kind, court, about, batch, cause, earlier_suit, amount;
    size_t       subjects_n, parties_n, documents_n, evidence_n, assets_n, replies_n;
    const struct filing_text_list_item             *subjects;
    const struct filing_party                      *parties;
    const struct filing_attached_document          *documents;
    const struct filing_evidence                   *evidence;
    const struct filing_asset_to_freeze            *assets;
    const struct reply_to_missing_material_request *replies;
    const struct filing_response_to_defence        *responses;
    size_t                                          responses_n;
    struct filing_settlement_plan plan; /* the proposed settlement: the JSON field `settlement` */
    const struct json_node       *elements, *root;
};

bool filing_reference_is_valid(struct bytes text);
bool filing_text_is_sm3_hex(struct bytes text);

/* Returns an arena size that is enough to decode a filing of json_size bytes and list all its
 * errors. Unused arena memory is never touched. */
size_t      filing_decode_arena_size(size_t json_size);
/* Decodes a filing's line of JSON, given without its line feed. `json` must outlive *out. Every
 * schema error is added to `defects`, and the invalid value is left out of *out. GZ_MEMORY: the
 * arena is smaller than filing_decode_arena_size requires. */
enum gz_err filing_decode_json(struct bytes json, struct filing_validation_errors *defects,
                               struct filing *out);
