#include "api/litigation/loan/loan_detail_json.h"

#include "api/litigation/loan/record_field_labels.h"
#include "api/litigation/record_edit_actions.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/draft/evidence_cosigning_dates.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/ledger_borrower.h"
#include "app/litigation/suit/loan_parties.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/customer_loan_summary.h"
#include "app/loan/party_named_in_record.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/masked_text.h"
#include "store/litigation/suit_table.h"

/* --- describing a loan's repayment state for lists -------------------------------------------- */

/* Returns the label and display colour of the loan's state. The customer's mobile pages must use
 * the same conditions for the labels 本金已还清 (principal repaid) and 未逾期 (not overdue); see
 * docs/dev/success-labels.md. */
static json_t *loan_state_json(const struct customer_loan_summary *m, struct date today)
{
    const int64_t days = date_to_days(today) - date_to_days(m->overdue_since);
    const char   *display_text = "记录不全，无法判断", *tone = "wait";
    if (m->lacks_default_day)
        return json_pack("{s:s, s:s}", "state", "已逾期，天数不详", "tone", "bad");
    if (m->overdue_since.year != 0 && days > 0)
        return json_pack("{s:o, s:s}", "state", json_sprintf("逾期 %lld 天", (long long)days),
                         "tone", "bad");
    if (m->overdue_since.year != 0) display_text = "今日有应还款项";
    else if (!m->is_drawn) display_text = "尚未放款";
    else if (m->is_up_to_date && money_fen(m->outstanding_principal) == 0)
        display_text = "本金已还清";
    else if (m->is_up_to_date) display_text = "未逾期", tone = "ok";
    return json_pack("{s:s, s:s}", "state", display_text, "tone", tone);
}

/* Adds the buyer and the notification date of the debt's latest sale. The buyer comes from the
 * record's `party.name`, unless that names a party to the loan: some source systems put the
 * borrower there. */
static void set_debt_sale_details(const struct loan_facts *f, const struct loan_history *h,
                                  json_t *debt_json)
{
    const struct voucher_record *sale = NULL;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (record_is_current_and_of_kind(f, r, "loan.status") &&
            bytes_eq(loan_field_value(f, r, "status"), BYTES_LIT("债权转让")))
            sale = r;
    const struct bytes name = loan_field_value(f, sale, "party.name");
    if (loan_history_find_party_key(h, name) == NULL) json_member_set(debt_json, "buyer", name);
    json_member_set(debt_json, "notified_on", loan_field_value(f, sale, "notified_on"));
}

/* Relabels a loan whose settlement plan is fully paid. Otherwise it would appear overdue until the
 * bank books the waiver of the remaining debt. */
static void mark_loan_row_if_settlement_paid(const struct loan_history *h, struct date today,
                                             json_t *row)
{
    const struct optional_amount owed = debt_total_owed_on_day(h, NULL, today);
    if (h->plan.remainder_to_waive == 0 || !owed.is_known || money_fen(owed.sum) > 0) return;
    json_object_update_new(row,
                           json_pack("{s:s, s:s}", "state", "和解已履行，待减免", "tone", "wait"));
    if (h->plan.notes.n == h->notes.n) json_object_set_new(row, "left", json_of_money(owed.sum));
}

/* Sets the amount owed and the stage of the loan's latest suit. If the loan's history cannot be
 * computed, the row goes without them. */
static void add_debt_and_stage_to_loan_row(const struct litigation_context *l,
                                           const struct loan_facts *f, struct date today,
                                           json_t *row)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    DEFER(suit_fini) struct suit                  s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit    loaded = loaded_suit_init(l->bank, l->db, &s);
    if (loan_history_build_from_records(l, f, today, &history) != GZ_OK) return;
    json_t *owed = debt_full_json(history, NULL, today);
    if (json_member_bool(owed, "is_sold")) set_debt_sale_details(f, history, owed);
    json_object_set_new(row, "owed", owed);
    mark_loan_row_if_settlement_paid(history, today, row);
    if (suit_get_shown_for_loan(l->db, f->matter_id, &s) != GZ_OK) return;
    json_object_set_new(row, "suit", json_string(s.reference));
    (void)(add_suit_stage_to_page_json(&loaded, history, today, row) == GZ_OK);
}

static json_t *borrower_json(const struct litigation_context *l, const struct loan_facts *f)
{
    DEFER(loan_obligations_fini) struct loan_obligations parties = {0};
    const struct voucher_record                         *r = loan_contract_or_ledger(f);
    if (ledger_borrower_names_loan(f) && loan_parties_read(l->bank, l->db, f, &parties) == GZ_OK)
        return json_of_bytes(ledger_borrower_name(f, r, &parties));
    return json_of_bytes(loan_field_value(f, r, "borrower.name"));
}

json_t *loan_row_json(const struct litigation_context *l, const struct loan_facts *f,
                      bool has_all_records, struct date today)
{
    const struct voucher_record *contract = loan_contract_or_ledger(f);
    const struct voucher_record *numbered =
        contract == NULL && f->rows.records_n > 0 ? &f->rows.records[0] : contract;
    struct customer_loan_summary m = {0};
    struct loan_facts open = {.rows = f->rows, .matter_id = f->matter_id, .source = f->source};
    const bool        has_summary =
        has_all_records && remainder_suit_narrow_facts(l, NULL, "", today, &open) == GZ_OK &&
        customer_loan_summary_as_of_today(&open, suit_settings_interest_rules(l->settings, f),
                                          today, &m) == GZ_OK;
    /* A loan in a ledger of cases was drawn, whether or not a record says so. */
    const bool is_counted =
        has_summary && (m.is_drawn || loan_newest_record_of_kind(f, LEDGER_KIND, 0) == NULL);
    free(open.remainder);
    free(open.served_complaints.all);
    json_t *row = is_counted
                      ? loan_state_json(&m, today)
                      : json_pack("{s:s, s:s}", "state",
                                  contract == NULL ? "无合同记录" : "无法计算欠款", "tone", "warn");
    json_object_update_new(
        row,
        json_pack("{s:s, s:o, s:o, s:o, s:o*}", "id", f->matter, "borrower", borrower_json(l, f),
                  "contract_no", json_of_bytes(loan_field_value(f, numbered, "contract_no")),
                  "sub_branch", json_of_bytes(loan_lender_or_sub_branch_name(f, "sub_branch")),
                  "left", is_counted ? json_of_money(m.outstanding_principal) : NULL));
    if (has_all_records) add_debt_and_stage_to_loan_row(l, f, today, row);
    return row;
}

/* --- summarising each loan record in one line ------------------------------------------------- */

/* The fields that distinguish a record from others of its kind in a one-line summary. */
static const struct record_summary_fields {
    const char *kind, *fields[6];
} record_briefs[] = {
    {"loan.contract", {"amount", "rate", "channel"}},
    {"loan.drawdown", {"amount", "note_no"}},
    {"loan.repayment", {"principal", "interest", "penalty", "compound", "unsplit", "channel"}},
    {"loan.paper", {"paper"}},
    {"loan.repayment_plan", {"due_date", "principal", "interest"}},
    {"loan.rate", {"rate", "from"}},
    {"loan.notice", {"notice_kind", "party.name", "channel", "delivery"}},
    {"loan.party", {"role", "name"}},
    {"loan.settlement", {"party.name", "amount"}},
    {"loan.status", {"status", "party.name"}},
    {"loan.balance", {"balance", "balance.interest", "balance.penalty", "balance.compound"}},
    {"identity.check", {"subject.name", "method", "result"}},
    {"image.recognition", {"image_kind", "subject.name"}},
    {"case.scan", {"image_kind", "subject.name"}},
    {"case.event", {"title", "party.name"}},
    {"case.judgment", {"title", "party.name"}},
    {"case.exhibit", {"title"}},
    {"case.collection", {"systems"}},
    {"operation.step", {"number"}},
    {"consent.grant", {"agreement", "subject.name"}},
    {"consent.withdrawal", {"agreement", "subject.name"}},
    {"credit.personal_inquiry", {"subject.name"}},
    {"credit.enterprise_inquiry", {"subject.name"}},
    {"court.decision", {"decision_kind", "case_no"}},
    {"evidence.correction", {"reason"}},
    {"evidence.note", {"reason", "note"}},
};

static enum gz_err append_field_to_record_summary(const struct kind_field *field, struct bytes text,
                                                  struct buf *out)
{
    struct money sum = {0};
    if (field == NULL) return GZ_OK;
    const bool is_sum = field->type == FIELD_MONEY && money_decode(text, &sum) == GZ_OK;
    if (text.n == 0 || (is_sum && money_fen(sum) == 0)) return GZ_OK;
    if (out->n > 0) TRY(buf_add_str(out, "，"));
    if (is_sum || field->type == FIELD_RATE || field->type == FIELD_DATE) {
        TRY(buf_add(out, field->label));
        TRY(buf_add_str(out, " "));
    }
    TRY(is_sum ? money_add_grouped(sum, out) : buf_add(out, text));
    return buf_add_str(out, is_sum ? " 元" : field->type == FIELD_RATE ? "%" : "");
}

static enum gz_err append_named_field_to_summary(const struct kind           *kind,
                                                 const struct loan_facts     *f,
                                                 const struct voucher_record *r, const char *name,
                                                 struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};

    const struct bytes text = strcmp(name, "party.name") == 0
                                  ? bytes_str(record_party_display_name(f, r, &pool))
                                  : loan_field_value(f, r, name);
    TRY(pool_check_for_failed_allocation(&pool));
    /* An import stores every natural borrower under this role, although no sheet has said so. */
    if (voucher_is_imported(r) && bytes_eq(text, BYTES_LIT("小微企业主")))
        return buf_add_str(out, "借款人");
    return append_field_to_record_summary(kind_field_named(kind, bytes_str(name)), text, out);
}

static enum gz_err summarise_record(const struct kind *kind, const struct loan_facts *f,
                                    const struct voucher_record *r, struct buf *out)
{
    TRY(buf_add(out, r->corrected_label));
    if (voucher_recorded(r, BYTES_LIT("reverses")).n > 0) TRY(buf_add_str(out, "冲正"));
    for (const struct record_summary_fields *b = record_briefs;
         b < record_briefs + COUNT_OF(record_briefs); b++)
        for (size_t i = 0; bytes_eq(r->kind, bytes_str(b->kind)) && i < COUNT_OF(b->fields) &&
                           b->fields[i] != NULL;
             i++)
            TRY(append_named_field_to_summary(kind, f, r, b->fields[i], out));
    if (r->is_outranked) return buf_add_str(out, "（与另一来源的记录重复，不计入）");
    return voucher_is_replaced(&f->rows, r) ? buf_add_str(out, "（已被后续记录取代）") : GZ_OK;
}

/* Returns how long after the recorded event the courts cosigned the record on the chain, or NULL if
 * they have not yet. For a correction, the delay counts from the time of the correction. */
static json_t *blockchain_recording_delay_json(const struct litigation_context *l,
                                               const struct loan_facts         *f,
                                               const struct voucher_record     *r,
                                               struct time                      event_time)
{
    struct fixing dates;
    char          label[DELAY_LABEL_SIZE];
    if (r->is_unpublished || evidence_event_and_cosigning_dates(l->bank, f, r, &dates) != GZ_OK)
        return NULL;
    if (r->corrected_name.n > 0) dates.happened = date_in_beijing(event_time);
    return json_pack("{s:s, s:I, s:b, s:o*}", "says", recording_delay_short_label(&dates, label),
                     "days", (json_int_t)fixing_days(&dates), "is_late",
                     recording_delay_is_late(&dates), "is_self_signed",
                     dates.is_self_signed ? json_true() : NULL);
}

static json_t *record_list_row_json(const struct litigation_context *l, const struct loan_facts *f,
                                    const struct voucher_record *r)
{
    DEFER(wiped_buf_fini) struct buf summary = {0};
    struct time                      t = {0};
    char                             at[TIME_TEXT_SIZE] = "";
    struct date                      day;
    if (time_decode(loan_field_value(f, r, "occurred_at"), &t) == GZ_OK)
        (void)time_encode((struct time){.s = t.s}, BEIJING_MINUTES, at);
    else if (date_decode(loan_field_value(f, r, "occurred_at"), &day) == GZ_OK)
        (void)date_encode(day, at);
    if (summarise_record(catalog_kind(l->bank->catalog, r->kind), f, r, &summary) != GZ_OK)
        return NULL;
    return json_pack("{s:o, s:o, s:o, s:s, s:o, s:b, s:o*}", "id", json_of_bytes(r->id), "kind",
                     json_of_bytes(r->kind), "what",
                     json_of_bytes(r->kind_label.n > 0 ? r->kind_label : r->kind), "at", at, "says",
                     json_of_bytes(buf_bytes(&summary)), "is_corrected", r->corrected_by.n > 0,
                     "fixing", blockchain_recording_delay_json(l, f, r, t));
}

/* --- building the JSON of a loan's page ------------------------------------------------------- */

/* Sums the valid repayments, leaving out duplicates and reversed payments. */
static json_t *total_repaid_json(const struct loan_facts *f)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    struct loan_sums                         all = {0};
    if (loan_claim_classify_records_by_loan_note(f, &c) != GZ_OK) return NULL;
    for (const struct loan_entry *e = c.calculation.entries;
         e < c.calculation.entries + c.calculation.entries_n; e++)
        if (e->kind == LOAN_KIND_REPAYMENT && e->use == LOAN_USE_COUNTS)
            all = loan_sums_add(all, loan_sums_of_repayment(e));
    return json_pack("{s:o, s:o}", "principal", json_of_money(money_of_fen(all.principal)),
                     "interest", json_of_money(money_of_fen(loan_sums_total(all) - all.principal)));
}

static void add_parties_without_record(const struct loan_facts *f, const struct loan_obligations *o,
                                       json_t *list)
{
    const struct voucher_record *ledger = loan_newest_record_of_kind(f, LEDGER_KIND, 0);
    POOL_EACH(p, o->persons) {
        const struct voucher_record *r =
            p->ledger_key[0] != 0 ? ledger : loan_contract_or_ledger(f);
        const enum obligation_ground ground = loan_obligations_main_ground(o, p);
        if (r == NULL || p->is_only_in_contract || p->is_mistaken ||
            !loan_parties_has_unrecorded_role(f, o, p))
            continue;
        const bool has_signed =
            ground != GROUNDS && !loan_obligations_find(o, p, ground)->is_inherited;
        json_array_append_new(
            list,
            JSON_OBJECT_OF(PUT("record", r->id),
                           PUT("role", has_signed ? loan_obligations_labels[ground] : "当事人"),
                           PUT("name", p->name), PUT("phone", "")));
    }
}

static json_t *loan_parties_json(const struct litigation_context *l, const struct loan_facts *f)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    const struct bytes own = loan_field_value(f, loan_first_contract(f), "borrower.kind");
    if (loan_parties_read(l->bank, l->db, f, &o) != GZ_OK) return NULL;
    json_t *list = json_array();
    LOAN_RECORD_EACH(r, f) {
        if (!record_is_current_and_of_kind(f, r, "loan.party")) continue;
        const struct loan_person *p = loan_obligations_person_of_record(&o, f, r);
        const struct bytes        role = loan_field_value(f, r, "role");
        if (p != NULL && p->is_mistaken) continue;
        json_array_append_new(
            list, json_pack("{s:o, s:o, s:o, s:o}", "record", json_of_bytes(r->id), "role",
                            json_of_bytes(bytes_eq(role, own) ? BYTES_LIT("借款人") : role), "name",
                            json_of_bytes(loan_field_value(f, r, "name")), "phone",
                            json_of_bytes(loan_field_value(f, r, "phone"))));
    }
    add_parties_without_record(f, &o, list);
    return list;
}

static json_t *unreviewed_loan_statuses_json(struct db *db, const struct loan_facts *f)
{
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    if (manual_entries_read(db, f, &entries) != GZ_OK) return NULL;
    json_t *list = json_array();
    POOL_EACH(entry, entries)
        if (entry->requested_record != NULL && entry->state == ENTERED_AWAITS_REVIEW)
            json_array_append_new(list, json_string(entry->requested_record));
    return list;
}

static bool has_imported_loan_record(const struct loan_facts *f)
{
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (bytes_starts(r->kind, BYTES_LIT("loan.")) && voucher_is_imported(r)) return true;
    return false;
}

json_t *loan_page_json(const struct litigation_context *l, const struct loan_facts *f,
                       const struct account *who, struct date today)
{
    DEFER(suit_fini) struct suit s = {0};
    const bool has_suit = suit_get_shown_for_loan(l->db, f->matter_id, &s) == GZ_OK;
    json_t    *records = json_array();
    for (size_t i = 0; i < f->rows.records_n; i++)
        json_array_append_new(records, record_list_row_json(l, f, &f->rows.records[i]));
    return JSON_OBJECT_OF(
        PUT("loan", loan_row_json(l, f, true, today)),
        PUT("ends_on",
            loan_field_value(f, loan_newest_record_of_kind(f, "loan.contract", 0), "term.end")),
        PUT_IF(has_suit, "suit", s.reference), PUT("records", records),
        PUT_IF_ANY("repaid", total_repaid_json(f)), PUT("people", loan_parties_json(l, f)),
        PUT_IF(has_imported_loan_record(f), "imported", "有记录" IMPORT_PROVES),
        PUT_IF_ANY("awaits_review", unreviewed_loan_statuses_json(l->db, f)),
        PUT("additions", account_role_allows(who, ACT_SUIT_AMEND)
                             ? buttons_for_adding_records_json(l, f, today)
                             : json_array()));
}

/* --- building the JSON with the fields of one loan record ------------------------------------- */

/* Returns the name of the person who entered the record by hand, or else of the system that sent
 * it. */
static json_t *record_author_json(struct db *db, const struct voucher_record *r)
{
    struct account a;
    if (bytes_eq(voucher_recorded(r, BYTES_LIT("gen_mechanism")), BYTES_LIT("人工")) &&
        account_get(db, voucher_recorded(r, BYTES_LIT("collected_by")), &a) == GZ_OK)
        return json_string(a.person);
    const struct bytes system = voucher_recorded(r, BYTES_LIT("source_system"));
    return json_of_bytes(system.n > 0 ? system : r->source);
}

static json_t *field_correction_json(struct db *db, const struct kind_field *field,
                                     const struct voucher_text *current)
{
    static const struct kind_field moment = {.type = FIELD_TIME};
    if (current->by == NULL) return NULL;
    return json_pack("{s:o, s:o, s:o, s:o}", "before",
                     record_field_display_text_json(field, current->original), "by",
                     record_author_json(db, current->by), "at",
                     record_field_display_text_json(
                         &moment, voucher_recorded(current->by, BYTES_LIT("occurred_at"))),
                     "why", json_of_bytes(voucher_recorded(current->by, BYTES_LIT("reason"))));
}

/* Returns whether this field would show an event's time a second time. A record type may declare
 * the same time both as a date and as a timestamp; only the field that matches the stored value's
 * format is shown. */
static bool is_redundant_time_field(const struct kind_field *field, struct bytes text)
{
    return (voucher_is_same_field(field->name, BYTES_LIT("occurred_at")) ||
            voucher_is_same_field(field->name, BYTES_LIT("delivered_at"))) &&
           (field->type == FIELD_DATE) != (text.n == DATE_TEXT_SIZE - 1);
}

static json_t *labels_if_workflow_record_json(struct db *db, const struct loan_facts *f,
                                              const struct voucher_record *r)
{
    if (!bytes_eq(r->kind, BYTES_LIT("operation.step"))) return NULL;
    return workflow_step_labels_json(
        db, (struct workflow_step_codes){
                loan_field_value(f, r, "process"), loan_field_value(f, r, "event"),
                loan_field_value(f, r, "state"), loan_field_value(f, r, "by")});
}

json_t *loan_record_json(const struct litigation_context *l, const struct loan_facts *f,
                         const struct voucher_record *r, const struct account *who)
{
    const struct kind        *kind = catalog_kind(l->bank->catalog, r->kind);
    json_t                   *fields = json_array();
    DEFER(json_unref) json_t *display_text = labels_if_workflow_record_json(l->db, f, r);
    for (size_t i = 0; kind != NULL && i < kind->fields_n; i++) {
        const struct kind_field  *field = &kind->fields[i];
        DEFER(json_unref) json_t *name = json_of_bytes(field->name);
        const struct voucher_text now =
            loan_field_value_and_its_correction(f, r, json_string_value(name));
        if (is_redundant_time_field(field, now.text)) continue;
        /* An empty identity number is not shown as an editable field. Staff fill it in by choosing
         * the party from a list (指明当事人). */
        if (now.text.n == 0 && bytes_eq(field->name, BYTES_LIT("party.id_number"))) continue;
        json_t *act = account_role_allows(who, ACT_SUIT_AMEND)
                          ? correct_field_button_json(kind, field, f, r)
                          : NULL;
        if (now.text.n == 0 && act == NULL) continue;
        const bool is_internal = record_field_is_internal(r->kind, field->name);
        json_array_append_new(
            fields, json_pack("{s:O, s:o, s:o, s:o*, s:o*, s:O*, s:o*, s:b}", "name", name, "label",
                              json_of_bytes(field->label), "text",
                              record_field_display_text_json(field, now.text), "corrected",
                              field_correction_json(l->db, field, &now), "act", act, "words",
                              json_object_get(display_text, json_string_value(name)), "is_internal",
                              is_internal ? json_true() : NULL, "optional", !field->required));
    }
    return json_pack("{s:o, s:o, s:o}", "from", record_author_json(l->db, r), "event",
                     json_of_bytes(r->event), "fields", fields);
}
