/* Reads the papers of a suit that are slow to open: what the bank has claimed, and the court's
 * decision, which may need OCR. Only a decided suit needs them, so they are read on demand. */
#pragma once
#include "app/decision_paper.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* A filing or a motion that may have changed the sums claimed. */
struct claim_update {
    enum claim_update_kind {
        CLAIM_FILED,             /* the suit itself, or a supplement */
        CLAIM_AMENDED,           /* by a motion that was drafted here */
        CLAIM_AMENDED_BY_PDF,    /* which may come without its sums */
        CLAIM_AMENDED_AT_COUNTER /* by a motion that has no filing */
    } kind;
    json_t  *data;     /* as the courts' API has it */
    uint64_t seen_seq; /* the loan's newest record when the motion was drafted, or 0 */
};
/* What filed_claim.h calculates the claim from. It owns its JSON. */
struct claim_papers {
    json_t  *suit; /* the version that the court has; NULL if an entered suit is not completed */
    bool     is_unknown;  /* Staff have handed the suit in, and `suit` may be a later draft. */
    uint64_t drafted_seq; /* the loan's newest record when the complaint was drafted */
    struct {
        struct claim_update *all; /* those that the court has received and not refused */
        size_t               n;
    } updates;
    struct memory_pool pool;
};
void        claim_papers_fini(struct claim_papers *p); /* Use with DEFER. */
/* *out must be zeroed. Call this outside a transaction. */
enum gz_err claim_papers_read(struct loaded_suit *s, struct claim_papers *out);

/* Parses the stored text of a suit's motion into a new object. Requires the key lock (key_gate.h).
 * GZ_MISSING: there is no such motion. */
enum gz_err stored_motion_read(const struct loaded_suit *s, const char *reference, bool *is_sent,
                               json_t **out);

/* Where a paper of a decision is stored. The members are those of struct received_decision. */
struct stored_paper {
    const char *suit, *key;
    int64_t     filing_id;
};
enum scan_treatment { SCANS_ARE_RECOGNISED, SCANS_STAY_UNREAD };
/* `read` does what received_decision_read promises. Only it uses the other members. */
struct paper_reader {
    enum gz_err (*read)(const struct paper_reader *reader, const struct stored_paper *stored,
                        enum scan_treatment scans, struct decision_paper *out);
    const struct bank *bank;
    struct db         *db;
};
struct paper_reader paper_reader_of_store(const struct bank *bank, struct db *db);
