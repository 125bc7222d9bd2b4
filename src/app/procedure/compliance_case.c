#include "app/procedure/compliance_case.h"

#include "app/people/user_rules_test_vectors.h"
#include "app/record/make_record.h"
#include "app/record/read_record_field.h"
#include "base/wiped_buf.h"
#include "compliance/permission_table.h"
#include "core/json.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/masked_text.h"
#include "store/operation/work_item_deadline.h"
#include "store/people/exit_customer.h"
#include "store/people/user_account.h"

void compliance_case_fini(struct compliance_case *f)
{
    json_decref(f->events);
    f->events = NULL;
    barred_staff_fini(&f->barred);
}

const char *format_beijing_rfc3339(int64_t unix_s, char out[TIME_TEXT_SIZE])
{
    (void)time_encode((struct time){unix_s, 0}, BEIJING_MINUTES, out);
    memcpy(out + strlen("2026-03-05T09:30:00"), "+08:00", sizeof "+08:00");
    return out;
}

enum gz_err compliance_case_find_by_number(struct db *db, enum procedure_kind kind,
                                           struct bytes number, struct procedure_row *out)
{
    if (number.n == 0) return kind == PROCEDURE_EXIT ? procedure_row_of_exit(db, out) : GZ_MISSING;
    const enum gz_err e = compliance_case_row_get(db, number, out);
    if (e == GZ_MISSING && bytes_eq(number, BYTES_LIT(FUND_NUMBER)))
        *out = (struct procedure_row){.number = FUND_NUMBER, .kind = PROCEDURE_COMPENSATION};
    else TRY(e);
    return out->kind == kind ? GZ_OK : GZ_MISSING;
}

struct procedure_event compliance_case_event_at(const struct compliance_case *f, size_t i)
{
    struct event_field_reader r = {.object = json_array_get(f->events, i)};
    return compliance_event_decode(f->row.kind, &r);
}

static enum gz_err replay_recorded_compliance_event(const struct bank *bank, struct db *db,
                                                    int64_t record_id, struct compliance_case *f)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(record_read_field_value(bank, db, record_id, "details", &text));
    DEFER(json_unref) json_t    *event = json_parse(buf_bytes(&text));
    struct event_field_reader    r = {.object = event};
    const struct procedure_event e = compliance_event_decode(f->row.kind, &r);
    if (r.has_error) return GZ_CORRUPT;
    if (json_object_set_new(event, "record", json_integer(record_id)) != 0 ||
        json_array_append(f->events, event) != 0)
        return GZ_MEMORY;
    (void)procedure_apply_event(&f->state_machine, &e);
    return GZ_OK;
}

enum gz_err compliance_case_replay_own_events(const struct bank *bank, struct db *db,
                                              struct compliance_case *f)
{
    int64_t     record_id = 0;
    enum gz_err e;
    f->state_machine = (struct procedure){.kind = f->row.kind};
    f->events = json_array();
    while ((e = compliance_case_next_evidence_record_id(db, f->row.number, &record_id)) == GZ_OK)
        TRY(replay_recorded_compliance_event(bank, db, record_id, f));
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Where a case names no person, its loan stands for the customer. */
static bool have_same_customer(const struct procedure_row *a, const struct procedure_row *b)
{
    if (a->person[0] != 0 && b->person[0] != 0) return strcmp(a->person, b->person) == 0;
    return a->matter_id != 0 && a->matter_id == b->matter_id;
}

static enum gz_err visit_case_if_sought(void *search, const struct procedure_row *row)
{
    const struct compliance_case_search               *s = search;
    const struct procedure_row                        *own = s->same_customer_as;
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    if (own != NULL && (!have_same_customer(own, row) || strcmp(own->number, row->number) == 0))
        return GZ_OK;
    TRY(compliance_case_replay_own_events(s->bank, s->db, &f));
    return s->visit(s->ctx, &f);
}

enum gz_err compliance_cases_visit(const struct compliance_case_search *s)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    struct compliance_case_search          search = *s;
    return compliance_case_rows_visit(s->db, s->kind, 0, visit_case_if_sought, &search);
}

/* An unanswered complaint is unassigned again when its handler can no longer answer it. */
static enum gz_err drop_unfit_handler(struct db *db, struct compliance_case *f)
{
    struct procedure *p = &f->state_machine;
    struct account    handler;
    if (p->grievance.handler.n == 0 || p->state >= GRIEVANCE_ANSWERED) return GZ_OK;
    const enum gz_err e = account_get(db, p->grievance.handler, &handler);
    if (e != GZ_MISSING) TRY(e);
    f->has_lost_handler = e == GZ_MISSING || handler.is_disabled ||
                          !account_role_allows(&handler, ACT_GRIEVANCE_HANDLE) ||
                          barred_staff_contains(&f->barred, p->grievance.handler);
    if (f->has_lost_handler) p->grievance.handler = (struct bytes){0};
    return GZ_OK;
}

enum gz_err compliance_case_replay_events(const struct bank *bank, struct db *db,
                                          struct compliance_case *f)
{
    struct compliance_case_totals totals;
    TRY(compliance_case_replay_own_events(bank, db, f));
    /* Nobody is barred from taking a new complaint or claim, which might otherwise be lost. */
    if (f->row.kind <= PROCEDURE_COMPENSATION && f->state_machine.state != PROCEDURE_NEW)
        TRY(barred_staff_read(bank, db, f, &f->barred));
    if (f->row.kind == PROCEDURE_GRIEVANCE) return drop_unfit_handler(db, f);
    if (f->row.kind == PROCEDURE_EXIT)
        return count_customers_by_shutdown_notice_state(db, NULL, &f->state_machine.exit.customers);
    if (f->row.kind != PROCEDURE_COMPENSATION) return GZ_OK;
    TRY(compliance_case_totals_get(db, PROCEDURE_COMPENSATION, &totals));
    f->row.fund_fen = f->state_machine.compensation.fund_fen;
    f->state_machine.compensation.fund_fen = totals.compensation_fund_fen;
    f->state_machine.compensation.open_cases = totals.open_count;
    return GZ_OK;
}

enum gz_err compliance_case_load(const struct bank *bank, struct db *db, struct compliance_case *f)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    return compliance_case_replay_events(bank, db, f);
}

enum { STEP_RECORD_FIELDS = 9 };
struct evidence_fields_of_case_event {
    size_t              n;
    struct buf          texts[STEP_RECORD_FIELDS];
    struct intake_value values[STEP_RECORD_FIELDS];
};

static void evidence_fields_of_case_event_fini(struct evidence_fields_of_case_event *v)
{
    for (size_t i = 0; i < STEP_RECORD_FIELDS; i++) wiped_buf_fini(&v->texts[i]);
}

static enum gz_err fill_evidence_fields_of_case_event(const struct kind            *kind,
                                                      const struct compliance_case *f,
                                                      const json_t                 *event,
                                                      const struct intake_value    *attachment,
                                                      struct evidence_fields_of_case_event *v)
{
    DEFER(wiped_buf_fini) struct buf details = {0};
    const char                      *state = compliance_case_state_info(&f->state_machine)->code;
    char                             at[TIME_TEXT_SIZE];
    TRY(append_json_line(event, &details));
    /* Customers are recorded only as "customer", because an account name in the evidence would
     * reveal which loans belong to the same person. */
    const char *by =
        json_member_is(event, "role", "customer") ? "customer" : json_member_str(event, "by");
    DEFER(json_unref) json_t *texts =
        json_pack("{ss ss ss ss ss ss ss ss%}", "process", procedure_tables[f->row.kind].name,
                  "number", f->row.number, "event", json_member_str(event, "event"), "state",
                  state == NULL ? FUND_NUMBER : state, "occurred_at",
                  time_encode(f->state_machine.last_event_at, BEIJING_MINUTES, at), "by", by,
                  "reason", json_member_str(event, "reason"), "details", details.p, details.n);
    if (texts == NULL) return GZ_MEMORY;
    for (const struct kind_field *k = kind->fields; k < kind->fields + kind->fields_n; k++) {
        const json_t *text = json_object_getn(texts, (const char *)k->name.p, k->name.n);
        if (text != NULL) {
            struct buf *json = &v->texts[v->n];
            TRY(json_add_string(bytes_str(json_string_value(text)), json));
            v->values[v->n++] = (struct intake_value){k, .json = buf_bytes(json)};
        } else if (attachment != NULL && k == attachment->field) {
            v->values[v->n++] = *attachment;
        }
    }
    return GZ_OK;
}

enum gz_err compliance_case_store_deadline(struct db *db, const struct compliance_case *f)
{
    DEFER(buf_fini) struct buf          task_label = {0};
    const struct compliance_state_info *state = compliance_case_state_info(&f->state_machine);
    const int64_t                       day = procedure_next_deadline_day(&f->state_machine);
    struct due_incident_report          reports[INCIDENT_REPORTS];
    struct work_item_deadline           due = {
        .list_name = bytes_str(procedure_tables[f->row.kind].list_name),
        .item_key = bytes_str(f->row.number),
        .loan_id = f->row.matter_id,
    };
    if (day == 0 || state->responsible_permission == ACT_NONE)
        return work_item_deadline_remove(db, due.list_name, due.item_key);
    due.roles = permission_of(state->responsible_permission)->roles;
    due.due_action = bytes_str(state->next_task_label);
    due.due_at = beijing_midnight(date_of_days(day));
    if (incident_list_due_reports(&f->state_machine, reports) > 0) {
        TRY(buf_add_all(&task_label, "向", report_rule_choices[reports[0].authority].word, "报送",
                        report_kind_choices[reports[0].kind].word));
        due.due_action = buf_bytes(&task_label);
        due.due_at.s = reports[0].due_s;
        due.has_time_of_day = reports[0].has_hour;
    }
    return work_item_deadline_put(db, &due);
}

/* Initialises the evidence record for one event of a compliance case. The record is filed under the
 * case's loan or, if there is none, with the records about the system's own operation. *matter must
 * outlive *out. */
static enum gz_err init_evidence_record_for_case_event(const struct bank *bank, struct db *db,
                                                       const struct procedure_row *row,
                                                       struct matter              *matter,
                                                       struct intake_item         *out)
{
    *matter = (struct matter){.handle = "operation"};
    if (row->matter_id != 0) TRY(matter_get_id(db, row->matter_id, matter));
    *out = (struct intake_item){.source = BYTES_LIT("guzheng"),
                                .kind = catalog_kind(bank->catalog, BYTES_LIT("operation.step")),
                                .event_number = bytes_str(row->number),
                                .matter = bytes_str(matter->handle),
                                .is_typed = true};
    return GZ_OK;
}

enum gz_err compliance_case_stage_attachment(const struct bank *bank, struct db *db,
                                             const struct procedure_row *row,
                                             struct staged_files        *staged,
                                             struct intake_value        *attachment)
{
    struct matter      matter;
    struct intake_item item;
    TRY(init_evidence_record_for_case_event(bank, db, row, &matter, &item));
    attachment->field = kind_field_named(item.kind, BYTES_LIT("file/1"));
    return staged_files_add_original(staged, bank, db, &item, attachment);
}

enum gz_err compliance_case_append_event(const struct bank *bank, struct db *db,
                                         struct compliance_case *f, json_t *event,
                                         const struct intake_value *attachment)
{
    DEFER(evidence_fields_of_case_event_fini) struct evidence_fields_of_case_event v = {0};
    DEFER(buf_fini) struct buf                                                     number = {0};
    const struct time    now = clock_now();
    struct matter        matter;
    struct intake_item   item;
    struct intake_answer answer;
    TRY(init_evidence_record_for_case_event(bank, db, &f->row, &matter, &item));
    TRY(fill_evidence_fields_of_case_event(item.kind, f, event, attachment, &v));
    TRY(buf_addf(&number, "%s-%lld-%d", f->row.number, (long long)now.s, now.ns));
    item.event_number = buf_bytes(&number);
    item.values_n = v.n;
    item.values = v.values;
    TRY(record_make(bank, db, &item, 0, now, &answer));
    if (answer.result != INTAKE_ACCEPTED) return GZ_CONFLICT;
    /* An event with a "customer" field notifies one customer of the service's shutdown. Such events
     * are tracked for each customer, so they are not added to the case's history. */
    if (json_object_get(event, "customer") == NULL)
        TRY(compliance_case_link_evidence_record(db, f->row.number, answer.record_id));
    f->row.state = f->state_machine.state;
    f->row.stopped_s = f->state_machine.suspended_s;
    f->row.ended_s = compliance_case_state_info(&f->state_machine)->next_task_label == NULL
                         ? now.s
                         : PROCEDURE_NOT_ENDED;
    TRY(compliance_case_row_put(db, &f->row));
    return compliance_case_store_deadline(db, f);
}
