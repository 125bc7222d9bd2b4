#include "app/litigation/draft/screen_imported_loan.h"

#include "app/litigation/settings/contract_title.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_paper.h"
#include "app/loan/terms_from_note.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Banks export their balances at least once a quarter. The finding's text has this number too. */
enum { BALANCE_AGE_DAYS_MAX = 100 };

static enum gz_err screen_terms_from_note(struct screened_loan *s)
{
    DEFER(buf_fini) struct buf   reason = {0};
    const struct voucher_record *contract = loan_first_contract(&s->facts);
    for (const struct term_from_note *t = terms_from_note; t < terms_from_note + TERMS_FROM_NOTE;
         t++)
        if (t->is_in_complaint && terms_from_note_is_unconfirmed(&s->facts, contract, t->field))
            TRY(buf_add_all(&reason, reason.n > 0 ? "、" : "起诉状须写明", t->label));
    if (reason.n == 0) return GZ_OK;
    TRY(buf_add_str(&reason, "，导入的表格未提供"));
    return screening_results_add_with_reason(&s->findings, SCREENING_SCREEN_RECORDS,
                                             buf_bytes(&reason),
                                             "请对照合同在表中补上这几列，再次导入");
}

/* Only the bank's balance shows that a sheet's repayments are complete. A source system that
 * reports the note's repayments vouches for them itself. */
static bool rests_on_balance(const struct loan_note *n)
{
    if (n->is_sued && n->books != NULL) return true;
    if (!n->is_sued || !loan_entry_is_imported(n->drawdown) || n->balance == NULL) return false;
    for (size_t i = 0; i < n->payments_n; i++)
        if (!n->payments[i]->record->is_typed) return false;
    return true;
}

/* A balance from before the default says nothing about the payment that is claimed to be missing.
 * But a payment during a suit may move the default past the balance on which it was filed. */
static enum gz_err screen_day_of_balance(struct screened_loan *s)
{
    const struct loan_calc_result *a = &s->claim.calculation;
    POOL_EACH(e, s->history->events)
        if (loan_event_kind_is_in(e, ON(FILED))) return GZ_OK;
    bool is_old = false;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (!rests_on_balance(n)) continue;
        is_old |= date_to_days(a->day) - n->balance->day > BALANCE_AGE_DAYS_MAX;
        if (n->balance->day < n->overdue_since)
            return screening_results_add_with_reason(
                &s->findings, SCREENING_SCREEN_RECORDS,
                BYTES_LIT("账面余额的基准日早于逾期起日，不能说明其后没有还款"),
                "请导入最近的余额，以及其间的全部还款");
    }
    return is_old ? screening_results_add(&s->findings, SCREENING_SCREEN_BALANCE_OLD, NULL) : GZ_OK;
}

/* A sheet may come without a dated balance. Nothing then shows what has been repaid. */
static enum gz_err screen_notes_without_balance(struct screened_loan *s)
{
    const struct loan_calc_result *a = &s->claim.calculation;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (books_claim_lacks_balance(n))
            return screening_results_add_with_reason(&s->findings, SCREENING_SCREEN_RECORDS,
                                                     BYTES_LIT("缺少账面余额，不能确定已还多少"),
                                                     "请导入本金余额、欠息及其基准日");
    return GZ_OK;
}

/* Without any repayment, the records would claim all that was drawn. */
static enum gz_err screen_written_off_notes(struct screened_loan *s)
{
    const struct loan_calc_result *a = &s->claim.calculation;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (books_claim_is_only_written_off(n))
            return screening_results_add(&s->findings, SCREENING_SCREEN_BALANCE_WRITTEN_OFF,
                                         &n->no);
    return GZ_OK;
}

static bool is_imported_note(const struct loan_calc_result *a, const char *number)
{
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (bytes_equal_c_string(n->no, number)) return loan_entry_is_imported(n->drawdown);
    return false;
}

/* The usual remedy is to type the plan, one instalment at a time. A sheet has shorter ways. */
static enum gz_err advise_on_missing_plans(struct screened_loan *s)
{
    POOL_EACH(one, s->findings) {
        DEFER(wiped_buf_fini) struct buf message = {0};
        if (one->id != SCREENING_LOAN_NO_PLAN) continue;
        if (!is_imported_note(&s->claim.calculation, one->note)) continue;
        one->remedy = "按月或按季付息、到期还本的，请在贷款表中补上“付息日”，再次导入；"
                      "分期还本的，请导入还款计划";
        TRY(buf_add_all(&message, one->reason, "：", one->remedy));
        one->message = pool_copy_string(&s->findings.pool, buf_bytes(&message));
    }
    return pool_check_for_failed_allocation(&s->findings.pool);
}

/* An earlier release took any file with a contract's number for the contract. */
static enum gz_err screen_unchecked_scans(struct screened_loan *s)
{
    enum { NAMED_MAX = 5 };
    DEFER(wiped_buf_fini) struct buf reason = {0};
    DEFER(json_unref) json_t        *records = json_array();
    const struct loan_facts         *f = &s->facts;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!loan_paper_needs_look(f, r)) continue;
        TRY(json_append(records, json_of_bytes(r->id)));
        if (json_array_size(records) > NAMED_MAX) continue;
        TRY(buf_add_str(&reason, reason.n > 0 ? "、" : ""));
        TRY(buf_add(&reason, paper_name_without_folders(loan_field_value(f, r, "upload_name"))));
    }
    if (json_array_size(records) == 0) return GZ_OK;
    TRY(buf_addf(&reason, "%s：这 %zu 份扫描件的文件名不能说明其种类",
                 json_array_size(records) > NAMED_MAX ? "等" : "", json_array_size(records)));
    TRY(screening_results_add_with_reason(
        &s->findings, SCREENING_SCREEN_RECORDS, buf_bytes(&reason),
        "请打开文件：种类无误的，将“材料种类的依据”更正为“人工核对”；否则更正“材料种类”，"
        "内部材料选“不使用”"));
    struct screening_result *added = screening_results_last_added(&s->findings);
    added->effect = "内部材料可能被当作证据送达被告";
    json_decref(added->records);
    added->records = json_incref(records);
    return GZ_OK;
}

static enum gz_err report_missing_maximum(struct screened_loan *s, const char *label,
                                          const char *list, size_t index, const char *member)
{
    DEFER(buf_fini) struct buf place = {0};
    const struct bytes         fill = bytes_str(label);
    TRY(buf_addf(&place, "/%s/%zu/%s", list, index, member));
    TRY(screening_results_add(&s->findings, SCREENING_PAPER_MISSING, &fill));
    struct screening_result *added = screening_results_last_added(&s->findings);
    added->place = pool_copy_string(&s->findings.pool, buf_bytes(&place));
    added->missing_field_label = label;
    return pool_check_for_failed_allocation(&s->findings.pool);
}

/* A judgment on a security with a maximum must state it. LAW 民法典#420, 690 */
static enum gz_err screen_missing_maximums(struct screened_loan *s)
{
    size_t  i;
    json_t *one;
    json_array_foreach(json_object_get(s->suit, "defendants"), i, one)
        if (json_is_true(json_path_get(one, "guarantee/lacks_max")))
            TRY(report_missing_maximum(s, "保证最高债权额", "defendants", i, "guarantee/max"));
    json_array_foreach(json_object_get(s->suit, "collateral"), i, one)
        if (json_member_is(one, "is_max", "是"))
            TRY(report_missing_maximum(s, "抵质押最高债权额", "collateral", i, "max"));
    return GZ_OK;
}

static enum gz_err screen_contract_text(const json_t *settings, struct screened_loan *s)
{
    if (!contract_title_is_of_other_text(settings, &s->facts)) return GZ_OK;
    const struct bytes title = suit_settings_contract_title(settings, &s->facts);
    return screening_results_add(&s->findings, SCREENING_SCREEN_OTHER_TEXT, &title);
}

enum gz_err screen_imported_loan(const json_t *settings, struct screened_loan *s)
{
    if (voucher_is_imported(loan_first_contract(&s->facts))) {
        TRY(screen_missing_maximums(s));
        TRY(screen_contract_text(settings, s));
    }
    TRY(advise_on_missing_plans(s));
    TRY(screen_terms_from_note(s));
    TRY(screen_unchecked_scans(s));
    TRY(screen_notes_without_balance(s));
    TRY(screen_written_off_notes(s));
    return screen_day_of_balance(s);
}
