/* The courts' rules on which filings they accept (受理规则). Lawyers maintain them as JSON in
 * data/court/, and filers receive that JSON unchanged. A new kind of filing, court or cause of
 * action needs no code change. Pure. */
#pragma once
#include "base/date.h"
#include "litigation/court_filing_json.h"

struct court_limits {
    uint64_t batch_lines, batch_bytes, line_bytes, chunk_bytes, parallel_requests,
        requests_per_second;
};
struct court_filing_rules {
    struct bytes            text; /* the rules' JSON text, unchanged */
    const struct json_node *root;
    uint64_t                version;
    struct date             effective_from; /* the day on which this version takes effect */
    bool                    is_sandbox;
    /* Whether the courts let the bank send them all evidence records of the loan that it sues
     * on. */
    bool                    accepts_loan_records;
    struct court_limits     limits;
};
/* One of the courts that the filing rules list, with its size limits for files and filings. */
struct filing_rules_court {
    struct bytes code, name, court_level;
    uint64_t     max_file_bytes, max_filing_bytes;
};

size_t      filing_rules_decode_arena_size(size_t json_size);
/* Decodes the rules, borrowing `text`. GZ_MALFORMED: *why has one line for each validation error,
 * such as "courts/0/code: …". */
enum gz_err filing_rules_decode(struct bytes text, struct arena *arena,
                                struct court_filing_rules *out, struct buf *why);
/* Finds a court by its code. Returns false if there is none. */
bool        filing_rules_find_court(const struct court_filing_rules *p, struct bytes code,
                                    struct filing_rules_court *out);
/* Finds the provincial high court, which runs the online filing platform. Returns false if the
 * rules name none. */
bool        filing_rules_find_high_court(const struct court_filing_rules *p,
                                         struct filing_rules_court       *out);

/* Finds the court that hears appeals from the court `lower_court_code`. A higher court's code is a
 * prefix of its lower courts' codes. Returns false if the rules name none. */
bool filing_rules_find_appeal_court(const struct court_filing_rules *p,
                                    struct bytes lower_court_code, struct filing_rules_court *out);
/* Whether the court accepts files of this media type. */
bool filing_rules_accept_media_type(const struct court_filing_rules *p, struct bytes court_code,
                                    const char *media_type);
bool filing_rules_allow_cause_of_action(const struct court_filing_rules *p, struct bytes cause);
/* A reason that a court clerk can give when asking the filer for missing material. */
struct supplement_request_reason {
    struct bytes json_pointer, detail;
};
bool        filing_rules_find_missing_material_reason(const struct court_filing_rules  *p,
                                                      struct bytes                      code,
                                                      struct supplement_request_reason *out);
/* Checks a decoded filing against the courts' rules: its court, kind, required fields, cause of
 * action, names of facts, required documents and duplicate numbers. Appends every violation to
 * `defects`, and fails only with GZ_MEMORY. */
enum gz_err filing_rules_check_filing(const struct court_filing_rules *p, const struct filing *f,
                                      struct filing_validation_errors *defects);
