/* Stores the filings that a court holds in the bank's name but the bank has no record of. That
 * happens after the bank's database is restored, or if someone else uses the bank's key. Rows hold
 * no personal data and are never deleted, so that no filing reference is reused. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"
#include "store/litigation/filing.h"

/* The states of a filing that the bank discovered at a court: X(number, constant, name, display
 * label). The numbers are stored, so never change them. */
#define FOUND_STATES(X)                                                                            \
    X(1, UNREAD, "unread", "正在从法院取回")                                                       \
    X(2, HOMELESS, "no_loan", "本行未查到所诉贷款：请指明贷款，由本行接管")                        \
    X(3, FOREIGN, "foreign",                                                                       \
      "本行未曾提交：如非恢复备份所致，请立即停用并更换提交密钥 (court_key)，并与法院联系")        \
    X(4, TAKEN, "taken_over", "已接管")                                                            \
    X(5, NOTED, "noted", "已人工核实")                                                             \
    X(6, CLASHING, "number_taken", "本行已将该编号用于另一笔贷款：请与法院核对")                   \
    X(7, WITHHELD, "withheld", "法院始终未提供其材料：请与法院联系，提供后自动接管")

enum state_of_filing_known_only_to_court {
#define FOUND_STATE_ENUM(number, constant, name, label) FOUND_##constant = number,
    FOUND_STATES(FOUND_STATE_ENUM)
#undef FOUND_STATE_ENUM
};
const char *filing_known_only_to_court_state_name(enum state_of_filing_known_only_to_court s);
const char *filing_known_only_to_court_state_label(enum state_of_filing_known_only_to_court s);
/* Returns the state with this name, or 0 for an unknown name. */
enum state_of_filing_known_only_to_court filing_known_only_to_court_parse_state(struct bytes name);
/* Returns whether a filing that the bank discovered at a court still needs action by staff in this
 * state. */
bool filing_known_only_to_court_needs_staff(enum state_of_filing_known_only_to_court s);

struct filing_known_only_to_court {
    char                                     reference[FILING_REFERENCE_MAX + 1];
    enum state_of_filing_known_only_to_court state;
    int64_t                                  found_ms;
    int64_t    next_check_ms; /* When to check the filing at the court again. */
    int64_t    matter_id;     /* The loan that staff assigned to the filing, or 0. */
    struct buf status_json;   /* The court's newest status, as JSON. */
};
void filing_known_only_to_court_fini(struct filing_known_only_to_court *f); /* Use with DEFER. */

/* Adds the filing, or updates its state, next_check_ms, matter_id and status_json. Requires a
 * transaction. */
enum gz_err filing_known_only_to_court_put(struct db                               *db,
                                           const struct filing_known_only_to_court *f);
/* Reads a filing that a court has but the bank did not know of, by its reference. GZ_MISSING: there
 * is none. */
enum gz_err filing_known_only_to_court_get(struct db *db, struct bytes reference,
                                           struct filing_known_only_to_court *out);
/* Returns the unresolved filing that is most overdue for a recheck, among those that a court holds
 * but the bank had no record of. This order keeps a filing that the court withholds from blocking
 * the others. GZ_MISSING: no check is due. */
enum gz_err filing_known_only_to_court_next_to_check(struct db *db, int64_t now_ms,
                                                     struct filing_known_only_to_court *out);
/* Schedules an immediate recheck of every filing that the bank has discovered at a court. Requires
 * a transaction. */
enum gz_err filings_known_only_to_court_recheck_soon(struct db *db);
/* Receives each filing that the bank discovered at a court and that needs action by staff, in the
 * order of discovery. */
typedef enum gz_err (*found_filing_visitor)(void *ctx, const struct filing_known_only_to_court *f);
enum gz_err filings_known_only_to_court_list_unresolved(struct db *db, found_filing_visitor visit,
                                                        void *ctx);
enum gz_err found_filing_count(struct db *db, uint64_t *open, uint64_t *foreign, uint64_t *taken);
/* Counts the filings that were discovered at a court without the bank knowing of them. *resolved
 * counts those that the bank has taken over or a person has checked. */
enum gz_err filings_known_only_to_court_get_counts(struct db *db, uint64_t *total,
                                                   uint64_t *resolved);
