#include "app/audit_entry.h"

#include <stdio.h>

#include "base/beijing.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"

enum { REASON_DIGITS = 7, PERSONAL_NUMBER_DIGITS = 11 };

void audit_copy_text(struct bytes text, char *out, size_t size)
{
    if (text.n >= size) text.n = size - 1;
    text.n = text_utf8_front(text);
    if (text.n > 0) memcpy(out, text.p, text.n);
    out[text.n] = 0;
}

void audit_entry_set_account(struct audit_entry *entry, const struct account *who)
{
    entry->role = who->role;
    if (who->role == ROLE_BORROWER) {
        /* A customer's login name derives from an identity number, so the log shows the account's
         * ID. */
        (void)snprintf(entry->actor, sizeof entry->actor, "customer:%lld", (long long)who->id);
    } else {
        audit_copy_text(bytes_str(who->name), entry->actor, sizeof entry->actor);
    }
    audit_copy_text(bytes_str(who->branch), entry->unit, sizeof entry->unit);
}

void audit_entry_set_reason(struct audit_entry *entry, struct bytes reason)
{
    audit_mask_long_numbers(reason, REASON_DIGITS, entry->reason, sizeof entry->reason);
}

/* Masks an ID that matches no loan before it is written to the audit log. The ID comes from the URL
 * of a refused request, so it may be anything, even a name or an identity number. */
static void mask_object_id_that_matches_no_loan(struct audit_object *object)
{
    const struct audit_object typed = *object;
    const struct bytes        text = bytes_str(typed.number);
    audit_mask_long_numbers(text_is_plain(text) ? text : BYTES_LIT("****"), PERSONAL_NUMBER_DIGITS,
                            object->number, sizeof object->number);
}

/* Clears the suit reference in *object unless that suit belongs to `loan`, because a request may
 * contain any text as a reference. */
static enum gz_err clear_suit_reference_if_for_other_loan(struct db *db, const char *loan,
                                                          struct audit_object *object)
{
    char own[AUDIT_NAME_SIZE];
    TRY(audit_find_loan_public_id(db, 0, bytes_str(object->suit), own, sizeof own));
    if (own[0] == 0 || strcmp(own, loan) != 0) object->suit[0] = 0;
    return GZ_OK;
}

static enum gz_err write_audit_entry(struct db *db, struct audit_entry x,
                                     struct audit_chain_head *last)
{
    char        at[TIME_TEXT_SIZE], loan[AUDIT_NAME_SIZE];
    const char *result = x.object.refusal != NULL ? x.object.refusal : x.result;
    TRY(audit_find_loan_public_id(db, x.object.matter_id, bytes_str(x.object.number), loan,
                                  sizeof loan));
    if (loan[0] == 0 && strcmp(result, AUDIT_DONE) != 0)
        mask_object_id_that_matches_no_loan(&x.object);
    TRY(clear_suit_reference_if_for_other_loan(db, loan, &x.object));
    const char *const members[][2] = {{"at", time_encode(x.at, BEIJING_MINUTES, at)},
                                      {"by", x.actor},
                                      {"role", x.role == ROLE_NOBODY ? "" : role_name(x.role)},
                                      {"unit", x.unit},
                                      {"act", x.act},
                                      {"event", x.body_action},
                                      {"door", x.listener},
                                      {"route", x.route},
                                      {"detail", x.detail != NULL ? x.detail : ""},
                                      {"item", x.item_label},
                                      {"from", x.from},
                                      {"thing", x.object.number[0] != 0 ? x.object.number : loan},
                                      {"loan", loan},
                                      {"suit", x.object.suit},
                                      {"result", result},
                                      {"reason", x.reason},
                                      {"request", x.request}};

    DEFER(json_unref) json_t *line = json_pack("{sI}", "n", (json_int_t)last->lines_n + 1);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_member_set(line, members[i][0], bytes_str(members[i][1]));
    if (x.has_count) (void)json_object_set_new(line, "count", json_integer(x.count));
    if (x.object.filing_id != 0)
        (void)json_object_set_new(line, "filing", json_integer(x.object.filing_id));
    return audit_line_append(db, line, last);
}

enum gz_err audit_entries_write(struct db *db, const struct audit_entry *entries, size_t n)
{
    struct audit_chain_head last;
    if (n == 0) return GZ_OK;
    TRY(audit_log_head_get(db, &last));
    for (size_t i = 0; i < n; i++) TRY(write_audit_entry(db, entries[i], &last));
    return GZ_OK;
}

enum gz_err audit_command(struct db *db, const char *by, const char *act, const char *object,
                          const char *reason)
{
    struct audit_entry x = {
        .at = clock_now(), .act = act, .listener = "command", .route = "", .result = AUDIT_DONE};
    if (by != NULL) audit_copy_text(bytes_str(by), x.actor, sizeof x.actor);
    if (object != NULL) audit_copy_text(bytes_str(object), x.object.number, sizeof x.object.number);
    if (reason != NULL) audit_entry_set_reason(&x, bytes_str(reason));
    return audit_entries_write(db, &x, 1);
}
