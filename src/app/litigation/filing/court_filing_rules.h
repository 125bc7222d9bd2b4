/* Reads the parts of the courts' filing rules (GET /v1/policy) that the bank needs. */
#pragma once
#include <jansson.h>

#include "app/litigation/suit/court_name.h"
#include "litigation/court_api_capabilities.h"
#include "store/litigation/bank_sync_state_with_court.h"

enum { COURT_CODE_MAX = 16, UPLOAD_PIECE_MAX = 4 * 1024 * 1024 };

/* Parses the stored copy of the courts' filing rules. Returns a new reference, or NULL if the rules
 * have not been fetched yet. */
json_t *court_filing_rules_decode(const struct court_sync_state *f);

/* The court's limits per request. Conservative defaults apply until the rules are known. */
struct court_limits {
    /* The most filings per batch, bytes per batch, and bytes per upload chunk. */
    size_t lines, batch, piece;
    size_t uploads;            /* How many uploads may run in parallel; at least 1. */
    size_t uploads_per_second; /* From 1 to PACED_PER_SECOND_MAX. */
};
struct court_limits court_get_request_limits(const struct court_sync_state *f);

/* The capabilities that the platform does not list. There are none until the rules are known. */
struct lacking_capabilities {
    const char *names[COUNT_OF(court_capabilities)];
    size_t      n;
};
struct lacking_capabilities court_lacking_capabilities(const struct court_sync_state *f);

/* Finds the code, such as 鲁9902, of the court with this name. GZ_MISSING: that court accepts no
 * online filings. GZ_BUSY: the rules have not been fetched yet. */
enum gz_err court_find_code_by_name(const struct court_sync_state *f, struct bytes name,
                                    char code[COURT_CODE_MAX + 1]);
/* Returns a court's limit on file size in bytes. The court is the one whose `match_field` ("name"
 * or "code") equals `match_value`. UINT64_MAX: it sets no limit, or accepts no online filings.
 * Until the rules are fetched, it returns the limit that is common among courts. A filing's
 * files are stored whole, so a limit above the vault's counts as the vault's. */
uint64_t    court_file_size_limit(const struct court_sync_state *f, const char *match_field,
                                  struct bytes match_value);
/* Returns the most bytes that the files of one filing may have together, or UINT64_MAX. */
uint64_t    court_filing_size_limit(const struct court_sync_state *f, struct bytes code);
/* Returns true if the court wants to receive all records of each sued loan. */
bool        court_wants_loan_records(const struct court_sync_state *f);
/* Returns true if the courts' filing rules list this kind of filing. `rules` is their parsed JSON,
 * and may be NULL. */
bool        court_accepts_filing_kind(const json_t *rules, const char *kind);
