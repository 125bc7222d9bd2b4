#include "app/court/desk/decision_draft_docx.h"

#include "app/court/answer/filed_complaint_rendering.h"
#include "app/court/defendant_details_in_complaint.h"
#include "app/court/court_filing_rules.h"
#include "app/form/input_form.h"
#include "base/wiped_buf.h"
#include "document/court_decision_docx.h"
#include "document/court_pdf_layout_helpers.h"
#include "document/printed_text.h"
#include "host/json_type_conversions.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case/trial_panel.h"
#include "litigation/remand_for_retrial.h"

#define HIGH_COURT "高级人民法院"
#define GAP        "【请补充】"

/* --- preparing texts for a draft -------------------------------------------------------------- */

static bool ends_with(struct bytes text, const char *end)
{
    const size_t n = strlen(end);
    return text.n >= n && bytes_eq(bytes_slice(text, text.n - n, text.n), bytes_str(end));
}

struct bytes draft_concatenate_texts(struct memory_pool *pool, struct bytes first,
                                     struct bytes second)
{
    uint8_t *both = pool_alloc(pool, first.n + second.n + 1);
    if (both == NULL) return (struct bytes){0};
    if (first.n > 0) memcpy(both, first.p, first.n);
    if (second.n > 0) memcpy(both + first.n, second.p, second.n);
    return (struct bytes){both, first.n + second.n};
}

static struct bytes copy_printable_text(struct memory_pool *pool, const char *text,
                                        enum line_end_printing_mode line_end_mode)
{
    DEFER(wiped_buf_fini) struct buf printed = {0};
    if (printed_text_add(NULL, form_trim_whitespace(bytes_str(text)), line_end_mode, &printed) !=
        GZ_OK)
        pool->has_failed = true;
    return bytes_str(pool_copy_string(pool, buf_bytes(&printed)));
}

struct bytes draft_sanitise_line(struct memory_pool *pool, const char *text)
{
    return copy_printable_text(pool, text, PRINTED_SINGLE_LINE);
}

struct bytes draft_sanitise_sentences(struct memory_pool *pool, const char *text)
{
    static const char *const ends[] = {"。", "！", "？", "。”", "；", ".", "!", "?"};
    const struct bytes       printed = copy_printable_text(pool, text, PRINTED_MULTILINE);
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        if (printed.n == 0 || ends_with(printed, ends[i])) return printed;
    return draft_concatenate_texts(pool, printed, BYTES_LIT("。"));
}

static struct bytes case_role_text(enum case_party_role role)
{
    if (role == CASE_PLAINTIFF) return BYTES_LIT("原告");
    return role == CASE_DEFENDANT ? BYTES_LIT("被告") : BYTES_LIT("第三人");
}

struct bytes draft_party_label(struct memory_pool *pool, const struct case_with_defendants *c,
                               int position)
{
    const struct filed_party *p = &c->decoded.filing.parties.all[position - 1];
    return draft_concatenate_texts(pool, case_role_text(p->role),
                                   draft_sanitise_line(pool, p->label));
}

/* --- structs that hold the values for the decision templates ---------------------------------- */

struct drafted_agent {
    struct bytes name, employer, occupation;
    bool         has_appeared;
};
struct drafted_party {
    struct bytes role, name, label, id_number, address;
    bool is_person, is_trader, is_joined, is_borrower, is_present, is_in_person, is_appellant;
    struct bytes gender, ethnicity, representative, representative_title, operator_details;
    /* The party is not a legal person, so its head is not called 法定代表人 (legal
     * representative). */
    bool         is_branch;
    struct date  birth_date;
    struct suit_struct_array agents;
};
struct drafted_remand {
    struct bytes first_number, appeal_number;
    struct date  decided_on, on, registered_on;
    bool         is_of_ruling;
};
struct decision_facts {
    struct bytes             court, above, case_number, cause, judge, procedure, first_procedure;
    struct date              registered_on;
    bool                     is_ordinary, is_small;
    struct suit_struct_array parties, dropped, panel;
    const struct drafted_remand *remand;
    struct bytes                 clerk, signed_day;
    bool                         sits_alone;
};

#define REMAND(...) DRAFT_FACT(drafted_remand, __VA_ARGS__)
static const struct suit_field_schema remand_facts[] = {
    REMAND(TEXT, first_number), REMAND(TEXT, appeal_number), REMAND(DATE, decided_on),
    REMAND(DATE, on),           REMAND(DATE, registered_on), REMAND(TRUTH, is_of_ruling)};
static const struct suit_object_schema remand_group = DRAFT_GROUP(drafted_remand, remand_facts);
static const struct suit_field_schema  member_facts[] = {DRAFT_FACT(panel_member, TEXT, title),
                                                         DRAFT_FACT(panel_member, TEXT, name)};
static const struct suit_object_schema member_group = DRAFT_GROUP(panel_member, member_facts);

#define AGENT(...) DRAFT_FACT(drafted_agent, __VA_ARGS__)
static const struct suit_field_schema agent_facts[] = {
    AGENT(TEXT, name), AGENT(TEXT, employer), AGENT(TEXT, occupation), AGENT(TRUTH, has_appeared)};
static const struct suit_object_schema agent_group = DRAFT_GROUP(drafted_agent, agent_facts);

#define PARTY(...) DRAFT_FACT(drafted_party, __VA_ARGS__)
static const struct suit_field_schema drafted_party_facts[] = {
    PARTY(TEXT, role),
    PARTY(TEXT, name),
    PARTY(TEXT, label),
    PARTY(TEXT, id_number),
    {"document", FACT_DOCUMENT, .offset = offsetof(struct drafted_party, id_number), .from = ""},
    PARTY(TEXT, address),
    PARTY(TRUTH, is_person),
    PARTY(TRUTH, is_trader),
    PARTY(TRUTH, is_joined),
    PARTY(TRUTH, is_borrower),
    PARTY(TRUTH, is_present),
    PARTY(TRUTH, is_in_person),
    PARTY(TRUTH, is_appellant),
    PARTY(TRUTH, is_branch),
    PARTY(TEXT, gender),
    PARTY(TEXT, ethnicity),
    PARTY(TEXT, representative),
    PARTY(TEXT, representative_title),
    PARTY(TEXT, operator_details),
    PARTY(DATE, birth_date),
    PARTY(LIST, agents, .group = &agent_group),
};
static const struct suit_object_schema drafted_party_group =
    DRAFT_GROUP(drafted_party, drafted_party_facts);

#define DECISION(...) DRAFT_FACT(decision_facts, __VA_ARGS__)
static const struct suit_field_schema decision_fact_list[] = {
    DECISION(TEXT, court),
    DECISION(TEXT, above),
    DECISION(TEXT, case_number),
    DECISION(TEXT, cause),
    DECISION(TEXT, judge),
    DECISION(TEXT, procedure),
    DECISION(TEXT, first_procedure),
    DECISION(DATE, registered_on),
    DECISION(TRUTH, is_ordinary),
    DECISION(TRUTH, is_small),
    DECISION(TRUTH, sits_alone),
    DECISION(TEXT, clerk),
    DECISION(TEXT, signed_day),
    DECISION(GROUP, remand, .group = &remand_group),
    DECISION(LIST, panel, .group = &member_group),
    DECISION(LIST, parties, .group = &drafted_party_group),
    DECISION(LIST, dropped, .group = &drafted_party_group),
};
static const struct suit_object_schema decision_group =
    DRAFT_GROUP(decision_facts, decision_fact_list);

/* --- describing the parties for a draft decision ---------------------------------------------- */

enum docket_entry_outcome draft_party_attendance(const struct case_with_defendants *c, int position)
{
    const struct docket       *docket = &c->decoded.status.progress.docket;
    const struct docket_entry *hearing = docket_find_last_dated_hearing(docket);
    const struct docket_entry *heard =
        hearing == NULL ? NULL
                        : hearing_find_attendance_entry(docket, hearing->occurs_on, position);
    return heard == NULL ? RESULT_ABSENT : heard->result;
}

/* Returns a detail of a party. A bank writes 不详 (unknown) for what it does not know, and that
 * becomes "". */
static struct bytes party_detail_text(struct memory_pool *pool, const struct filed_party *p,
                                      const char *name)
{
    const char *text = json_member_str(p->elements, name);
    return draft_sanitise_line(pool, strcmp(text, "不详") == 0 ? "" : text);
}

/* Extracts the details of a sole trader's operator from the party's entity type, which has the form
 * 个体工商户（经营者：张三，男，…）, meaning "sole trader (operator: Zhang San, male, …)". */
static struct bytes find_sole_trader_operator(struct bytes entity_type)
{
    const struct bytes prefix = BYTES_LIT("个体工商户（经营者：");
    if (!bytes_starts(entity_type, prefix) || !ends_with(entity_type, "）"))
        return (struct bytes){0};
    return bytes_slice(entity_type, prefix.n, entity_type.n - strlen("）"));
}

static bool is_not_legal_person(const struct drafted_party *p, struct bytes type)
{
    static const char *const ends[] = {"分行", "支行", "分公司", "营业部", "分理处"};
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        if (ends_with(p->name, ends[i])) return true;
    return spaced_list_contains_word(
        BYTES_LIT("个人独资企业 合伙企业 不具有法人资格的专业服务机构"), type);
}

static bool is_borrower(const struct case_with_defendants *c, const struct filed_party *p)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, p->position);
    return p->role == CASE_DEFENDANT && strcmp(filed_suit_defendant_role(&suit), "borrower") == 0;
}

/* Lists a party's agents. The agents named in the filing represent the plaintiff; a defendant's
 * agents come from his own appointments. */
static void add_party_agents_to_draft(struct memory_pool                *pool,
                                      const struct case_with_defendants *c,
                                      const struct filed_party *p, struct suit_struct_array *out)
{
    const struct case_defendant *d = case_defendant_at_position(c, p->position);
    POOL_EACH(one, c->decoded.filing.parties) {
        if (one->role != CASE_NO_PARTY ||
            p != filing_content_first_party(&c->decoded.filing, CASE_PLAINTIFF))
            continue;
        const struct drafted_agent agent = {
            draft_sanitise_line(pool, one->name), party_detail_text(pool, one, "employer"),
            .occupation = party_detail_text(pool, one, "occupation")};
        DRAFT_APPEND(pool, *out, &agent);
    }
    for (size_t i = 0; d != NULL && i < d->agents_n; i++) {
        const struct party_agent  *one = &d->agents[i];
        const struct drafted_agent agent = {draft_sanitise_line(pool, one->name),
                                            .occupation = draft_sanitise_line(pool, one->relation)};
        if (one->state == AGENT_ACTIVE &&
            date_to_days(one->until) >= date_to_days(c->decoded.today))
            DRAFT_APPEND(pool, *out, &agent);
    }
}

/* Whether the party appealed against the decision that the newest remand has set aside. */
static bool is_appellant_before_remand(const struct docket *d, int position)
{
    const struct docket_entry *voided = remand_find_voided_decision(d);
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    bool                       is_appellant = false;
    for (const struct docket_entry *e = voided; e != NULL && e < remand; e++)
        if (e->party == position &&
            docket_entry_has_code(e, DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_WITHDRAWN)))
            is_appellant = e->code == DOCKET_APPEAL;
    return is_appellant;
}

/* The draft prints the address from the complaint. The address for service that a defendant has
 * confirmed is known only to the court. */
static struct drafted_party build_party_for_draft(struct memory_pool                *pool,
                                                  const struct case_with_defendants *c,
                                                  const struct filed_party          *p)
{
    const struct bytes   type = party_detail_text(pool, p, "entity_type");
    struct drafted_party out = {
        .role = case_role_text(p->role),
        .name = draft_sanitise_line(pool, p->name),
        .label = draft_sanitise_line(pool, p->label),
        .id_number = draft_sanitise_line(pool, p->id_number),
        .address = draft_sanitise_line(pool, p->address),
        .is_person = p->is_person,
        .is_trader = bytes_starts(type, BYTES_LIT("个体工商户")),
        .is_joined = docket_find_last_entry(&c->decoded.status.progress.docket, DOCKET_BIT(JOINED),
                                            p->position) != NULL,
        .is_appellant = is_appellant_before_remand(&c->decoded.status.progress.docket, p->position),
        .is_borrower = is_borrower(c, p),
        .is_present = draft_party_attendance(c, p->position) == RESULT_PRESENT,
        .gender = party_detail_text(pool, p, "gender"),
        .ethnicity = party_detail_text(pool, p, "ethnicity"),
        .representative = party_detail_text(pool, p, "representative"),
        .representative_title = party_detail_text(pool, p, "representative_title"),
        .operator_details = find_sole_trader_operator(type),
        .birth_date = json_member_date(p->elements, "birth_date")};
    out.is_branch = is_not_legal_person(&out, type);
    if (ends_with(out.ethnicity, "族")) out.ethnicity.n -= strlen("族");
    add_party_agents_to_draft(pool, c, p, &out.agents);
    return out;
}

/* Attendance is entered for a party, and not for each person who may speak for it. */
static bool has_several_possible_attendees(const struct drafted_party *p)
{
    return p->is_present && p->agents.n + p->is_person > 1;
}

static void mark_attendees(const struct judgment_signing *signing, struct drafted_party *p)
{
    struct drafted_agent *agents = (void *)(uintptr_t)p->agents.first;
    p->is_in_person = p->is_person && judgment_signing_names_attendee(signing, p->name);
    for (size_t i = 0; i < p->agents.n; i++)
        agents[i].has_appeared = !has_several_possible_attendees(p) ||
                                 judgment_signing_names_attendee(signing, agents[i].name);
}

json_t *draft_possible_attendees(const struct case_with_defendants *c)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    json_t                             *names = json_array();
    POOL_EACH(p, c->decoded.filing.parties) {
        const struct drafted_party  party = build_party_for_draft(&pool, c, p);
        const struct drafted_agent *agents = party.agents.first;
        if (!has_several_possible_attendees(&party)) continue;
        if (party.is_person) (void)json_array_append_new(names, json_of_bytes(party.name));
        for (size_t i = 0; i < party.agents.n; i++)
            (void)json_array_append_new(names, json_of_bytes(agents[i].name));
    }
    return names;
}

static void add_parties_to_draft(struct memory_pool *pool, const struct case_with_defendants *c,
                                 const struct judgment_signing *signing, struct decision_facts *f)
{
    for (enum case_party_role role = CASE_PLAINTIFF; role <= CASE_THIRD_PARTY; role++) {
        POOL_EACH(p, c->decoded.filing.parties) {
            if (p->role != role) continue;
            struct drafted_party party = build_party_for_draft(pool, c, p);
            mark_attendees(signing, &party);
            if (court_case_has_party(&c->decoded.status.progress, p->position))
                DRAFT_APPEND(pool, f->parties, &party);
            else DRAFT_APPEND(pool, f->dropped, &party);
        }
    }
}

/* --- filling in the court's name and the type of procedure ------------------------------------ */

/* A decision prefixes a local court's name with its province. Maritime and railway courts get no
 * prefix. */
static struct bytes name_with_province(struct memory_pool              *pool,
                                       const struct court_filing_rules *rules, struct bytes name)
{
    struct filing_rules_court high;
    if (!filing_rules_find_high_court(rules, &high) || !ends_with(high.name, HIGH_COURT))
        return name;
    const struct bytes province = bytes_slice(high.name, 0, high.name.n - strlen(HIGH_COURT));
    if (bytes_starts(name, province) || !ends_with(name, "人民法院")) return name;
    return draft_concatenate_texts(pool, province, name);
}

static void fill_court_names(struct memory_pool *pool, const struct case_with_defendants *c,
                             struct decision_facts *f)
{
    const struct court_filing_rules *rules =
        court_rules_in_force_on(c->desk.court->rules, c->decoded.today);
    struct filing_rules_court above;
    f->court = name_with_province(pool, rules, bytes_str(c->court_name));
    if (ends_with(f->court, HIGH_COURT)) f->above = BYTES_LIT("中华人民共和国最高人民法院");
    else if (filing_rules_find_appeal_court(rules, bytes_str(c->suit.court), &above))
        f->above = name_with_province(pool, rules, above.name);
}

/* Reads the registration date and the type of procedure. After a transfer, the new court's
 * registration counts. If the docket names no procedure, the ordinary one applies. */
static void add_procedure_type_to_draft(const struct docket *docket, struct decision_facts *f)
{
    enum docket_entry_outcome first = RESULT_ABSENT, last = RESULT_ORDINARY;
    bool                      is_registered = false;
    DOCKET_EACH(e, docket) {
        if (e->code == DOCKET_TRANSFERRED) is_registered = false;
        if (e->code != DOCKET_ACCEPTED) continue;
        if (!is_registered) f->registered_on = docket_entry_event_date(e);
        is_registered = true;
        if (e->result < RESULT_ORDINARY || e->result > RESULT_SMALL) continue;
        if (first == RESULT_ABSENT) first = e->result;
        last = e->result;
    }
    f->procedure = bytes_str(docket_outcome_label(last));
    if (first != RESULT_ABSENT && first != last)
        f->first_procedure = bytes_str(docket_outcome_label(first));
    f->is_ordinary = last == RESULT_ORDINARY;
    f->is_small = last == RESULT_SMALL;
}

bool draft_lacks_panel(const struct docket *docket)
{
    struct decision_facts f = {0};
    add_procedure_type_to_draft(docket, &f);
    return f.is_ordinary && trial_panel_of_case(docket).n == 0;
}

static const struct drafted_remand *describe_remand(struct memory_pool        *pool,
                                                    const struct court_status *status)
{
    const struct docket       *d = &status->progress.docket;
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    const struct docket_entry *voided = remand_find_voided_decision(d);
    struct drafted_remand     *out = remand == NULL ? NULL : pool_alloc(pool, sizeof *out);
    if (out == NULL) return NULL;
    const struct remand_case_numbers numbers = remand_case_numbers(d, status->case_number);
    *out = (struct drafted_remand){
        draft_sanitise_line(pool, numbers.first), draft_sanitise_line(pool, numbers.appeal),
        .on = docket_entry_event_date(remand),
        .is_of_ruling = docket_entry_has_code(voided, DOCKET_BIT(DISMISSED))};
    if (voided != NULL) out->decided_on = docket_entry_event_date(voided);
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_ACCEPTED && out->registered_on.year == 0 &&
            docket_entry_precedes(remand, e))
            out->registered_on = docket_entry_event_date(e);
    return out;
}

/* A signature's date is written in numerals, as in 二〇二六年十二月十七日. */
static enum gz_err add_day_in_numerals(struct date day, struct buf *out)
{
    static const char *const       digits[] = {"〇", "一", "二", "三", "四",
                                               "五", "六", "七", "八", "九"};
    const struct suit_field_schema numeral = {.type = FACT_NUMERAL};
    for (int unit = 1000; unit > 0; unit /= 10) TRY(buf_add_str(out, digits[day.year / unit % 10]));
    TRY(buf_add_str(out, "年"));
    TRY(suit_field_append_display_text(&numeral, &(uint64_t){(uint64_t)day.month}, out));
    TRY(buf_add_str(out, "月"));
    TRY(suit_field_append_display_text(&numeral, &(uint64_t){(uint64_t)day.day}, out));
    return buf_add_str(out, "日");
}

/* --- writing the text or the DOCX ------------------------------------------------------------- */

struct draft_output {
    const struct decision_draft *draft;
    bool                         is_docx;
    struct buf                  *out;
};

/* Numbers the court's orders in a judgment, one per line, with Chinese numerals. A single order
 * gets no number. */
static enum gz_err number_orders(struct bytes lines, struct buf *out)
{
    const struct suit_field_schema numeral = {.type = FACT_NUMERAL};
    const bool                     is_single = bytes_find(lines, '\n') == lines.n;
    uint64_t                       number = 1;
    for (struct bytes line; court_pdf_take_text_line(&lines, &line); number++) {
        if (number > 1) TRY(buf_add_str(out, "；\n"));
        if (!is_single) TRY(suit_field_append_display_text(&numeral, &number, out));
        if (!is_single) TRY(buf_add_str(out, "、"));
        TRY(buf_add(out, line));
    }
    return buf_add_str(out, "。");
}

/* The form's first row is the mark 草稿. */
static enum gz_err write_draft_or_final_docx(const struct decision_draft *draft, struct paper form,
                                             struct buf *out)
{
    for (size_t i = 0; draft->is_final != NULL && i < form.rows_n; i++) {
        const struct bytes text = form.rows[i].cells[1];
        if (text.n > 0 && memmem(text.p, text.n, GAP, strlen(GAP)) != NULL)
            *draft->is_final = false;
    }
    if (draft->is_final != NULL && *draft->is_final) {
        form.rows++;
        form.rows_n--;
    }
    return decision_write_docx(&form, draft->interest_table, out);
}

static enum gz_err write_filled_draft(void *ctx, const struct paper *form, const struct paper *)
{
    const struct draft_output *o = ctx;
    if (o->is_docx) return write_draft_or_final_docx(o->draft, *form, o->out);
    for (size_t i = 0; i < form->rows_n; i++) {
        const struct bytes style = form->rows[i].cells[0], text = form->rows[i].cells[1];
        if (i > 0 && text.n > 0) TRY(buf_add_byte(o->out, '\n'));
        TRY(bytes_eq(style, BYTES_LIT("orders")) ? number_orders(text, o->out)
                                                 : buf_add(o->out, text));
    }
    return GZ_OK;
}

static enum gz_err fill_draft(const struct case_with_defendants *c, struct draft_output printing)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct decision_draft        *draft = printing.draft;
    DEFER(buf_fini) struct buf          day = {0};
    const struct trial_panel panel = trial_panel_of_case(&c->decoded.status.progress.docket);

    struct decision_facts f = {
        .case_number = draft_sanitise_line(&pool, c->decoded.status.case_number),
        .cause = draft_sanitise_line(&pool, c->decoded.filing.cause),
        .judge = draft_sanitise_line(&pool, c->desk.user.person),
        .remand = describe_remand(&pool, &c->decoded.status),
    };
    if (draft->signing != NULL) {
        TRY(add_day_in_numerals(draft->signing->on, &day));
        f.signed_day = buf_bytes(&day);
        f.clerk = draft_sanitise_line(&pool, draft->signing->clerk);
        f.sits_alone = draft->signing->sits_alone;
    }
    fill_court_names(&pool, c, &f);
    add_procedure_type_to_draft(&c->decoded.status.progress.docket, &f);
    if (f.is_ordinary) f.panel = (struct suit_struct_array){panel.members, panel.n};
    add_parties_to_draft(&pool, c, draft->signing, &f);
    TRY(pool_check_for_failed_allocation(&pool));
    return fill_other_form_from_filed_complaint(
        &(struct filed_complaint){c->decoded.filing.stored, c->court_name},
        &(struct form_filled_from_complaint){
            .template_name = draft->template_name,
            .on_filled = write_filled_draft,
            .ctx = &printing,
            .snippets_file = "forms/decision-texts",
            .extra_scopes = {{.schema = &decision_group, .values = (const uint8_t *)&f},
                             {.schema = draft->schema, .values = draft->facts}}});
}

enum gz_err decision_draft_write_docx(const struct case_with_defendants *c,
                                      const struct decision_draft *draft, struct buf *out)
{
    return fill_draft(c, (struct draft_output){draft, .is_docx = true, out});
}

enum gz_err decision_draft_write_text(const struct case_with_defendants *c,
                                      const struct decision_draft *draft, struct buf *out)
{
    return fill_draft(c, (struct draft_output){draft, .is_docx = false, out});
}
