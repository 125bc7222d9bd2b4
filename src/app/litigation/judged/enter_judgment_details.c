#include "app/litigation/judged/enter_judgment_details.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/paper_doubts.h"
#include "app/litigation/history/course/property_fields.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/litigation/judged/officer_form.h"
#include "app/litigation/judged/parse_operative_part_form.h"
#include "app/litigation/judged/payment_source.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/appeal_paper.h"
#include "store/evidence/audit.h"

#define CHANGED_MEANWHILE "本项已被他人登记、更正或撤销：请刷新页面"

/* --- storing a case.judgment record with its audit entry -------------------------------------- */

static enum gz_err audit_judgment_record(void *labels, const char *record)
{
    const struct judgment_record_and_audit_labels *s = labels;
    const struct judgment_entry_request           *x = s->request;
    char                                           detail[SUIT_REFERENCE_MAX + ENTRY_ID_SIZE + 2];
    (void)snprintf(detail, sizeof detail, "%s %s", x->suit.reference, record);
    return audit_add(x->by.db, &(struct audit){.at_ms = time_to_ms(x->by.now),
                                               .action = bytes_str(s->audit_action),
                                               .matter = bytes_str(x->suit.history->id),
                                               .who = bytes_str(x->by.who->name),
                                               .detail = bytes_str(detail)});
}

/* Returns a new object, or NULL if out of memory. */
static json_t *record_fields_of_entry(const struct judgment_entry_request *x, const json_t *entry,
                                      struct judgment_record_and_audit_labels labels)
{
    DEFER(json_unref) json_t *fields = judgment_entry_to_record_fields(entry);
    json_t *heading = json_pack("{s:s, s:s, s:s}", "event", labels.event, "title", labels.title,
                                "suit", x->suit.reference);
    return json_object_update_new(fields, heading) == 0 ? json_incref(fields) : NULL;
}

/* `next` is a further record of the same transaction, or NULL. */
static enum gz_err store_judgment_records(struct judgment_entry_request *x, const json_t *entry,
                                          struct judgment_record_and_audit_labels labels,
                                          const struct manual_loan_record        *next)
{
    DEFER(json_unref) json_t *fields = record_fields_of_entry(x, entry, labels);
    if (fields == NULL) return GZ_MEMORY;
    /* Set the field "proof" to 有 (yes) if a scan is attached, because readers of the record load
     * only its fields, not its files. */
    if (x->scan.n > 0) json_object_set_new(fields, "proof", json_string("有"));
    labels.request = x;
    const struct manual_loan_record a = {.loan_id = x->loan_id,
                                         .kind = JUDGMENT_KIND,
                                         .fields = fields,
                                         .files = {x->scan},
                                         .on_record = audit_judgment_record,
                                         .ctx = &labels,
                                         .next = next};
    return enter_loan_record_by_hand(&x->by, &a, x->record, x->why);
}

enum gz_err store_judgment_record(struct judgment_entry_request *x, const json_t *entry,
                                  struct judgment_record_and_audit_labels labels)
{
    return store_judgment_records(x, entry, labels, NULL);
}

/* --- entering a decision's operative part ----------------------------------------------------- */

/* An entry names its decision by a day, and the form holds the orders' own days against that. */
static enum gz_err check_decision_has_day(const struct judgment_entry_request *x)
{
    return suit_summarise_decision(x->suit.history, x->suit.reference).latest_on.year != 0
               ? GZ_OK
               : refuse(x->why, GZ_CONFLICT, "裁判日不详：请先对照文书，登记或更正");
}

/* Sets the instance and the day of the decision whose orders are being entered. */
static void name_decision(const struct decided_suit_context *s, json_t *entry)
{
    const struct decision_shelf        shelf = decided_suit_shelf(s);
    const enum deciding_court_instance instance = received_decision_instance(&shelf);
    json_object_set_new(entry, "instance", json_string(court_instance_labels[instance]));
    json_object_set_new(entry, "day", json_of_date(decided_suit_day_of_entry(s)));
}

/* Reads and checks the request's file, if it has one. */
static enum gz_err open_uploaded_decision(const struct judgment_entry_request *x,
                                          enum decision_document_kind          kind,
                                          struct decision_paper               *out)
{
    const struct decision_shelf shelf = decided_suit_shelf(&x->suit);
    struct expected_paper       step = officer_form_expected_paper(&x->suit, kind);
    step.reason = json_member_str(x->form, PAPER_REASON_KEY);
    TRY(check_decision_has_day(x));
    if (x->scan.n == 0) return GZ_OK;
    TRY(decision_paper_read(x->scan, out, x->why));
    return received_decision_check(&shelf, step, out, x->why);
}

enum gz_err judgment_request_open_form(const struct judgment_entry_request *x,
                                       enum decision_document_kind kind, struct officer_form *out)
{
    TRY(check_decision_has_day(x));
    if (x->scan.n > 0)
        return refuse(x->why, GZ_MALFORMED, "文书不能随判项一并提交：请先上传文书，再对照填写");
    return officer_form_open(&x->suit, kind, out, x->why);
}

static void define_paper_form(struct form *form, const struct decided_suit_context *)
{
    form_read_field(form, &(struct form_field)RECEIVED_DECISION_REASON_FIELD);
}

enum gz_err enter_decision_paper(struct judgment_entry_request *x)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    DEFER(json_unref) json_t                        *entry = NULL;
    const enum decision_document_kind                kind =
        suit_summarise_decision(x->suit.history, x->suit.reference).document_kind;
    if (x->scan.n == 0)
        return refuse(x->why, GZ_MALFORMED, "未选择文件：请上传文书的 PDF 或扫描件");
    TRY(read_judgment_entry_form(x, define_paper_form, &entry));
    TRY(open_uploaded_decision(x, kind, &paper));
    name_decision(&x->suit, entry);
    json_member_set(entry, "paper", bytes_str(decided_by_labels[kind]));
    return store_judgment_record(
        x, entry,
        (struct judgment_record_and_audit_labels){"paper", "上传文书", "decision_uploaded", x});
}

static enum gz_err store_operative_part_record(struct judgment_entry_request *x, json_t *entry)
{
    const struct judgment_debt_summary *debt = x->suit.debt;
    const struct judgment_entry *old = judgment_part_to_correct(x->suit.history, x->suit.reference);
    name_decision(&x->suit, entry);
    json_object_set_new(entry, "operative", json_string(court_operative_part_digest(debt->suit)));
    json_object_del(entry, "about");
    if (old != NULL) json_object_set_new(entry, "about", json_string(old->record));
    return store_judgment_record(
        x, entry,
        old == NULL
            ? (struct judgment_record_and_audit_labels){"part", "登记判项", "judgment_entered", x}
            : (struct judgment_record_and_audit_labels){"part", "更正判项", "judgment_corrected",
                                                        x});
}

/* Only a request from a page that has shown the rulings is confirmed against them. */
static enum gz_err name_correcting_rulings(const struct judgment_entry_request *x, json_t *entry)
{
    DEFER(buf_fini) struct buf names = {0};
    if (judgment_request_names(x, "rulings", "")) return GZ_OK;
    TRY(later_papers_add_names(x->suit.debt->suit, &names));
    json_member_set(entry, "stops", buf_bytes(&names));
    TRY(buf_add_byte(&names, 0));
    return judgment_request_names(x, "rulings", (const char *)names.p)
               ? GZ_OK
               : refuse(x->why, GZ_CONFLICT, "补正裁定在页面打开后有变更：请刷新页面，重新核对");
}

/* Reasons, and answers for unread sentences, hold only for the paper that the page showed. */
static enum gz_err check_papers_are_unchanged(const struct judgment_entry_request *x)
{
    DEFER(buf_fini) struct buf names = {0};
    TRY(officer_form_add_paper_names(&x->suit, x->by.who->name, &names));
    if (bytes_eq(json_member_bytes(x->form, "papers"), buf_bytes(&names))) return GZ_OK;
    return refuse(x->why, GZ_CONFLICT, "本案的文书在页面打开后有变更：请刷新页面，重新核对");
}

static enum gz_err validate_and_store_operative_part(struct judgment_entry_request *x,
                                                     enum decision_document_kind    document_kind)
{
    DEFER(json_unref) json_t                    *entry = json_object();
    DEFER(officer_form_fini) struct officer_form f = {0};
    const struct judgment_entry *old = judgment_part_to_correct(x->suit.history, x->suit.reference);
    if (!judgment_request_names(x, "replaces", old == NULL ? "" : old->record))
        return refuse(x->why, GZ_CONFLICT, CHANGED_MEANWHILE);
    if (!judgment_request_names(x, "operative", court_operative_part_digest(x->suit.debt->suit)))
        return refuse(x->why, GZ_CONFLICT, "法院的判项在页面打开后有变更：请刷新页面，重新核对");
    TRY(judgment_request_open_form(x, document_kind, &f));
    TRY(check_papers_are_unchanged(x));
    TRY(parse_operative_part_form(&f, x->form, entry, x->why));
    TRY(name_correcting_rulings(x, entry));
    return store_operative_part_record(x, entry);
}

enum gz_err enter_judgment(struct judgment_entry_request *x)
{
    return validate_and_store_operative_part(x, DECIDED_BY_JUDGMENT);
}

enum gz_err enter_court_settlement(struct judgment_entry_request *x)
{
    return validate_and_store_operative_part(x, DECIDED_BY_SETTLEMENT);
}

/* Returns whether a judgment's operative part is still to be entered and the court has sent none as
 * data. */
static bool is_judgment_left_to_staff(const struct decided_suit_context *s)
{
    return (s->debt->operative_part == NULL ||
            suit_lacks_appeal_result(s->history, s->reference)) &&
           court_operative_part_to_prefill(s->debt->suit) == NULL &&
           suit_summarise_decision(s->history, s->reference).document_kind == DECIDED_BY_JUDGMENT;
}

bool may_enter_judgment_upheld_on_appeal(const struct decided_suit_context *s)
{
    const struct judgment_entry *last =
        judgment_last_entered_operative_part(s->history, s->reference);
    if (appeal_paper_contradicts(s->debt->suit->course.appeal_paper_says, RESULT_UPHELD))
        return false;
    return is_judgment_left_to_staff(s) && last != NULL &&
           !court_operative_part_has_unseen_warning(s->debt->suit, last) &&
           suit_lacks_appeal_result(s->history, s->reference);
}

enum gz_err enter_judgment_upheld_on_appeal(struct judgment_entry_request *x)
{
    if (!may_enter_judgment_upheld_on_appeal(&x->suit))
        return refuse(x->why, GZ_CONFLICT, "暂无待登记的二审判决：请刷新页面");
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    TRY(open_uploaded_decision(x, DECIDED_BY_UNKNOWN, &paper));
    DEFER(json_unref) json_t *entry = json_deep_copy(
        judgment_last_entered_operative_part(x->suit.history, x->suit.reference)->stored);
    json_object_set_new(entry, "reason", json_string(JUDGMENT_UPHELD_REASON));
    return store_operative_part_record(x, entry);
}

/* --- entering money received ------------------------------------------------------------------ */

enum gz_err read_judgment_entry_form(const struct judgment_entry_request *x,
                                     judgment_form_builder *build_form, json_t **entry)
{
    *entry = json_object();
    TRY(judgment_form_read(build_form, &x->suit, x->form, *entry, x->why));
    json_object_set(*entry, "party.name", json_object_get(*entry, "party"));
    json_object_set(*entry, "day", json_object_get(*entry, "on"));
    return GZ_OK;
}

bool judgment_request_names(const struct judgment_entry_request *x, const char *key,
                            const char *text)
{
    return json_member_is(x->form, key, text);
}

/* Two accounts may well bring equal sums on one day. */
static bool has_same_source(const struct judgment_entry *a, const struct judgment_entry *b)
{
    return a->source_thing[0] == 0 || b->source_thing[0] == 0 || strcmp(a->source, b->source) == 0;
}

static bool is_duplicate_judgment_entry(const struct decided_suit_context *s,
                                        enum judgment_entry_kind           kind,
                                        const struct judgment_entry       *e)
{
    POOL_EACH(other, s->debt->suit->entries)
        if (judgment_entry_is_in_force(other, kind) && strcmp(other->record, e->record) != 0 &&
            days_since_1970_or_zero(other->on) == days_since_1970_or_zero(e->on) &&
            other->amount == e->amount && strcmp(other->voucher_no, e->voucher_no) == 0 &&
            strcmp(other->party_name, e->party_name) == 0 &&
            strcmp(other->related_record, e->related_record) == 0 && has_same_source(other, e) &&
            (strcmp(other->payment_channel, PAID_IN_KIND) == 0) ==
                (strcmp(e->payment_channel, PAID_IN_KIND) == 0) &&
            strcmp(other->asset_lead, e->asset_lead) == 0)
            return true;
    return false;
}

static bool is_entered_on_other_loan(const struct decided_suit_context *s,
                                     const struct judgment_entry       *e)
{
    POOL_EACH(m, s->debt->suit->received_payments)
        if (m->other_contract != NULL && m->is_staff_entered_transfer &&
            days_since_1970_or_zero(m->on) == days_since_1970_or_zero(e->on) &&
            m->divided_amount == e->amount && strcmp(m->transaction_no, e->voucher_no) == 0)
            return true;
    return false;
}

/* The stop that asks for a value names the record of its 以物抵债. */
static enum gz_err link_value_to_measure(const struct judgment_entry_request *x, json_t *entry)
{
    if (judgment_request_names(x, "measure", "")) return GZ_OK;
    POOL_EACH(m, case_property_list(x->suit.history)->measures)
        if (property_measure_task(m).wants == TASK_VALUE &&
            judgment_request_names(x, "measure", m->record))
            return json_put(entry, "source", json_string(m->id));
    return refuse(x->why, GZ_CONFLICT, CHANGED_MEANWHILE);
}

static enum gz_err check_received_money(const struct judgment_entry_request *x, const json_t *entry)
{
    const struct loan_event *filed =
        suit_last_event_of_kinds(x->suit.history, x->suit.reference, ON(FILED));
    const struct judgment_entry e = judgment_entry_decode(entry, NULL);
    if (days_since_1970_or_zero(e.on) < loan_event_days_since_1970(filed))
        return refuse(x->why, GZ_MALFORMED, "“到账日”早于法院收件日：请对照证明材料核对日期");
    const int32_t seized = days_since_1970_or_zero(e.seized_on);
    const bool    is_typed = strcmp(e.source, PAYMENT_SOURCE_OTHER) == 0 || e.source[0] == 0;
    if (seized != 0 && (seized < loan_event_days_since_1970(filed) ||
                        (is_typed && seized > days_since_1970_or_zero(e.on))))
        return refuse(x->why, GZ_MALFORMED,
                      "“划拨或成交裁定日”须在法院收件日与到账日之间：请对照裁定核对日期");
    if (seized != 0 && is_typed && strcmp(e.payment_channel, PAID_IN_KIND) == 0)
        return refuse(x->why, GZ_MALFORMED,
                      "以物抵债的裁定生效日请填入“到账日”，“划拨或成交裁定日”留空");
    if (e.amount == 0) return refuse(x->why, GZ_MALFORMED, "“金额”为 0：请填写到账金额");
    if (is_duplicate_judgment_entry(&x->suit, ENTRY_IS_MONEY_RECEIVED, &e) ||
        is_entered_on_other_loan(&x->suit, &e))
        return refuse(x->why, GZ_CONFLICT,
                      "该日已登记一笔相同的款项：确为另一笔的，请填写其核心交易流水号");
    return GZ_OK;
}

static const struct judgment_record_and_audit_labels taking_back = {
    "taken_back", "撤销登记", .audit_action = "judged_entry_taken_back"};

/* A seizure or ruling that the payment tells of is recorded in the same transaction, and so is
 * `next` unless it is NULL. */
static enum gz_err store_payment(struct judgment_entry_request *x, json_t *entry,
                                 const struct judgment_entry     *old,
                                 const struct manual_loan_record *next)
{
    DEFER(json_unref) json_t        *event = NULL, *fields = NULL;
    const struct payment_source_form of = {x->suit.history, x->suit.today, .old = old};
    TRY(payment_source_apply(of, x->suit.reference, entry, &event, x->why));
    TRY(check_received_money(x, entry));
    if (event != NULL)
        TRY(json_assign_or_fail_if_null(
            &fields, manual_entry_record_fields(
                         x->suit.history, event,
                         manual_entry_form_of_event(property_fields_event(event))->title)));
    if (old != NULL && event == NULL) {
        DEFER(json_unref) json_t *before = judgment_entry_to_record_fields(old->stored),
                                 *now = judgment_entry_to_record_fields(entry);
        if (json_equal(before, now)) return refuse(x->why, GZ_CONFLICT, "与当前内容相同，无需更正");
    }
    const struct manual_loan_record source = {x->loan_id, ENTERED_KIND, .fields = fields,
                                              .next = next};
    return store_judgment_records(
        x, entry,
        (struct judgment_record_and_audit_labels){
            "transfer", old == NULL ? "登记执行款" : "更正执行款", "transfer_entered", x},
        event != NULL ? &source : next);
}

/* A court's money that the core system has booked becomes a transfer once staff confirm it. */
static enum gz_err link_transfer_to_booking(const struct judgment_entry_request *x, json_t *entry)
{
    if (judgment_request_names(x, "booking", "")) return GZ_OK;
    POOL_EACH(m, x->suit.debt->received) {
        if (!judgment_request_names(x, "booking", m->record) ||
            !whole_payment_is_unconfirmed(x->suit.history, x->suit.debt->suit, m))
            continue;
        TRY(json_put(entry, "way", json_string(MONEY_FROM_COURT)));
        TRY(json_put(entry, "voucher_no", json_string(m->transaction_no)));
        return json_put(entry, "about", json_string(m->payment));
    }
    return refuse(x->why, GZ_CONFLICT, "该笔执行款已由他人确认，或入账已有变更：请刷新页面");
}

enum gz_err enter_received_enforcement_money(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = NULL;
    TRY(read_judgment_entry_form(x, define_money_received_form, &entry));
    TRY(link_value_to_measure(x, entry));
    TRY(link_transfer_to_booking(x, entry));
    return store_payment(x, entry, NULL, NULL);
}

enum gz_err enter_repaid_fee(struct judgment_entry_request *x, struct date on, int64_t amount_fen,
                             struct bytes payer, struct bytes voucher_no)
{
    DEFER(json_unref) json_t *entry = JSON_OBJECT_OF(
        PUT("day", on), PUT("amount", money_of_fen(amount_fen)), PUT("way", COSTS_FROM_PAYER),
        PUT("party.name", payer), PUT("voucher_no", voucher_no), PUT("effect_asked", "有"),
        /* A case's other loans have not advanced the money. */
        PUT_IF(shared_case_of_suit(x->suit.history, x->suit.reference) != NULL, "reason",
               MONEY_FOR_LOAN));
    if (entry == NULL) return GZ_MEMORY;
    return store_judgment_record(
        x, entry,
        (struct judgment_record_and_audit_labels){"transfer", "登记回款", "transfer_entered", x});
}

enum gz_err revoke_repaid_fee(struct judgment_entry_request *x, const char *record,
                              const char *reason)
{
    DEFER(json_unref) json_t *entry = JSON_OBJECT_OF(PUT("about", record), PUT("reason", reason));
    return entry == NULL ? GZ_MEMORY : store_judgment_record(x, entry, taking_back);
}

enum gz_err correct_received_enforcement_money(struct judgment_entry_request *x,
                                               const struct judgment_entry *old, json_t *answers,
                                               const char *reason)
{
    DEFER(json_unref) json_t *entry = json_deep_copy(old->stored);
    DEFER(json_unref) json_t *answer =
        json_pack("{s:s, s:s}", "about", old->record, "reason", reason);
    DEFER(json_unref) json_t *revocation = record_fields_of_entry(x, answer, taking_back);
    if (answer == NULL || revocation == NULL || json_object_update(entry, answers) != 0)
        return GZ_MEMORY;
    return store_payment(
        x, entry, old,
        &(struct manual_loan_record){x->loan_id, JUDGMENT_KIND, .fields = revocation});
}

/* Returns a new entry about the whole payment to which the request's `record` belongs, or NULL if
 * `parts` lacks that record. */
static json_t *entry_about_payment(const struct judgment_entry_request *x,
                                   struct received_payment_list         parts)
{
    POOL_EACH(m, parts) {
        if (!judgment_request_names(x, "record", m->record)) continue;
        int64_t sum = 0;
        POOL_EACH(part, parts) sum += whole_payment_has_both(m, part) ? part->amount : 0;
        return JSON_OBJECT_OF(PUT("about", m->payment), PUT("voucher_no", m->transaction_no),
                              PUT("day", m->on), PUT("amount", money_of_fen(sum)));
    }
    return NULL;
}

static enum gz_err answer_doubt(struct judgment_entry_request          *x,
                                struct judgment_record_and_audit_labels labels)
{
    POOL_EACH(transfer, x->suit.debt->received) {
        DEFER(json_unref) json_t *entry = entry_about_payment(x, transfer->doubtful_repayments);
        if (entry == NULL || !(judgment_request_names(x, "transfer", transfer->record) ||
                               judgment_request_names(x, "transfer", "")))
            continue;
        TRY(json_put(entry, "transfer", json_string(transfer->record)));
        return store_judgment_record(x, entry, labels);
    }
    return refuse(x->why, GZ_CONFLICT, "该笔还款无须核对，或已由他人核对：请刷新页面");
}

enum gz_err mark_repayment_duplicate(struct judgment_entry_request *x)
{
    return answer_doubt(x, (struct judgment_record_and_audit_labels){"same", "还款就是执行款",
                                                                     "repayment_matched", x});
}

enum gz_err mark_repayment_not_duplicate(struct judgment_entry_request *x)
{
    const struct judgment_record_and_audit_labels labels = {"apart", "还款不是执行款",
                                                            "repayment_set_apart", x};
    POOL_EACH(m, x->suit.debt->received) {
        DEFER(json_unref) json_t *entry = entry_about_payment(x, m->matching_repayments);
        if (entry == NULL || !judgment_request_names(x, "transfer", "")) continue;
        /* A court's money differs only from this transfer, and can still be confirmed as another.
         */
        POOL_EACH(booked, m->matching_repayments)
            if (judgment_request_names(x, "record", booked->record) &&
                strcmp(booked->channel, MONEY_FROM_COURT) == 0)
                TRY(json_put(entry, "transfer", json_string(m->record)));
        return store_judgment_record(x, entry, labels);
    }
    return answer_doubt(x, labels);
}

bool may_enter_repayment_for_remainder(const struct suit_in_history  *suit,
                                       const struct received_payment *m)
{
    return judgment_remainder_exists(suit) && !m->is_staff_entered_transfer &&
           judgment_day_of_recovery(m, &suit->judged) != 0;
}

enum gz_err enter_repayment_for_remainder(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = NULL;
    TRY(read_judgment_entry_form(x, define_reason_only_form, &entry));
    POOL_EACH(m, x->suit.debt->received) {
        if (!judgment_request_names(x, "record", m->record) ||
            !may_enter_repayment_for_remainder(x->suit.debt->suit, m))
            continue;
        if (json_object_update_new(entry, entry_about_payment(x, x->suit.debt->received)) != 0)
            return GZ_MEMORY;
        return store_judgment_record(
            x, entry,
            (struct judgment_record_and_audit_labels){"for_remainder", "还款人指定归还未判决部分",
                                                      "repayment_named", x});
    }
    return refuse(x->why, GZ_CONFLICT, "该笔款项不是可以指定用途的还款：请刷新页面");
}

/* --- entering tips on a debtor's assets, and revoking earlier entries ------------------------- */

enum gz_err enter_tip_on_debtor_assets(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = NULL;
    TRY(read_judgment_entry_form(x, define_tip_on_debtor_assets_form, &entry));
    const struct judgment_entry e = judgment_entry_decode(entry, NULL);
    if (is_duplicate_judgment_entry(&x->suit, ENTRY_IS_ASSET_LEAD, &e))
        return refuse(x->why, GZ_CONFLICT, "该线索已登记");
    return store_judgment_record(
        x, entry,
        (struct judgment_record_and_audit_labels){"lead", "登记财产线索", "lead_entered", x});
}

enum gz_err revoke_judgment_entry(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = NULL;
    TRY(read_judgment_entry_form(x, define_reason_only_form, &entry));
    POOL_EACH(old, x->suit.debt->suit->entries) {
        if (!judgment_request_names(x, "record", old->record)) continue;
        if (!old->is_in_force) return refuse(x->why, GZ_CONFLICT, CHANGED_MEANWHILE);
        json_object_set_new(entry, "about", json_string(old->record));
        return store_judgment_record(x, entry, taking_back);
    }
    return refuse(x->why, GZ_MALFORMED, "本案未登记过该条记录：请刷新页面");
}
