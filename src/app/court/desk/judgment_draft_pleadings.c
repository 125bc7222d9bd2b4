#include "app/court/desk/judgment_draft_pleadings.h"

#include "app/court/desk/complaint_service.h"
#include "app/court/pleaded_facts.h"
#include "app/pleaded_declaration.h"
#include "litigation/case/hearing_attendance.h"

struct drafted_answer {
    struct bytes who, remarks;
    bool         is_typed;  /* the defendant answered each allegation in the structured form */
    bool         is_unread; /* an answer exists, but the platform cannot read its content */
    bool         is_present, is_outdated;
    /* The parts of a defendant's answer, each a list of struct draft_list_item: objections, claimed
     * repayments, admissions, challenges to evidence, and his own exhibits. */
    struct suit_struct_array objections, paid, admitted, disputes, exhibits;
};

#define ITEM(...) DRAFT_FACT(draft_list_item, __VA_ARGS__)
static const struct suit_field_schema item_facts[] = {
    ITEM(TEXT, what), ITEM(TEXT, text), ITEM(DATE, on), ITEM(MONEY, amount), ITEM(NUMBER, number)};
const struct suit_object_schema draft_list_item_group = DRAFT_GROUP(draft_list_item, item_facts);

#define ANSWER(...) DRAFT_FACT(drafted_answer, __VA_ARGS__)
static const struct suit_field_schema answer_facts[] = {
    ANSWER(TEXT, who),
    ANSWER(TEXT, remarks),
    ANSWER(TRUTH, is_typed),
    ANSWER(TRUTH, is_unread),
    ANSWER(TRUTH, is_present),
    ANSWER(TRUTH, is_outdated),
    ANSWER(LIST, objections, .group = &draft_list_item_group),
    ANSWER(LIST, paid, .group = &draft_list_item_group),
    ANSWER(LIST, admitted, .group = &draft_list_item_group),
    ANSWER(LIST, disputes, .group = &draft_list_item_group),
    ANSWER(LIST, exhibits, .group = &draft_list_item_group),
};
static const struct suit_object_schema answer_group = DRAFT_GROUP(drafted_answer, answer_facts);

#define PLEADED(...) DRAFT_FACT(judgment_pleadings, __VA_ARGS__)
static const struct suit_field_schema pleading_facts[] = {
    PLEADED(DATE, hearing_on),
    PLEADED(TRUTH, is_amended),
    PLEADED(LIST, absent, .group = &draft_list_item_group),
    PLEADED(LIST, published, .group = &draft_list_item_group),
    PLEADED(TRUTH, has_default),
    PLEADED(TEXT, claims),
    PLEADED(TEXT, story),
    PLEADED(LIST, answers, .group = &answer_group),
    PLEADED(LIST, exhibits, .group = &draft_list_item_group),
    PLEADED(NUMBER, verified_n),
    PLEADED(LIST, unverified, .group = &draft_list_item_group),
    PLEADED(LIST, challenged, .group = &draft_list_item_group),
    PLEADED(NUMBER, admitted_n),
    PLEADED(NUMBER, imported_n),
    PLEADED(NUMBER, late_n),
    PLEADED(NUMBER, undated_n),
    PLEADED(TRUTH, has_unread_objection),
    PLEADED(TRUTH, are_all_absent),
    PLEADED(DATE, records_until),
    PLEADED(TRUTH, lacks_records),
    PLEADED(TEXT, acceleration_clause),
    PLEADED(TEXT, costs_clause),
    PLEADED(DATE, notified_on),
    PLEADED(TRUTH, is_declared),
    PLEADED(DATE, served_on),
    PLEADED(LIST, served, .group = &draft_list_item_group),
    PLEADED(TRUTH, has_second_ground),
    PLEADED(TEXT, earlier_suit),
};
const struct suit_object_schema judgment_pleadings_group =
    DRAFT_GROUP(judgment_pleadings, pleading_facts);

static void append_draft_list_item(struct memory_pool *pool, struct suit_struct_array *list,
                                   struct draft_list_item item)
{
    DRAFT_APPEND(pool, *list, &item);
}

/* --- adding the hearing's date and the absent parties to the draft judgment ------------------- */

static void add_hearing_to_draft(const struct case_with_defendants *c, struct memory_pool *pool,
                                 struct judgment_pleadings *out)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    const struct docket_entry        *hearing = docket_find_last_dated_hearing(&progress->docket);
    if (hearing == NULL) return;
    out->hearing_on = hearing->occurs_on;
    POOL_EACH(p, c->decoded.filing.parties) {
        if (!court_case_has_party(progress, p->position) ||
            draft_party_attendance(c, p->position) != RESULT_NOT_PRESENT)
            continue;
        const struct summons_service summons =
            hearing_find_summons_service(&progress->docket, hearing, p->position);
        append_draft_list_item(
            pool, summons.method == SERVICE_PUBLICATION ? &out->published : &out->absent,
            (struct draft_list_item){.what = draft_party_label(pool, c, p->position)});
        out->has_default |= p->role == CASE_DEFENDANT;
    }
}

/* --- adding the defendants' answers to the draft judgment ------------------------------------- */

static void add_reply_to_drafted_answer(struct memory_pool *pool, const char *label,
                                        struct defence_reply_to_allegation reply,
                                        struct drafted_answer             *out)
{
    if (reply.stance == DEFENCE_SILENT) return;
    append_draft_list_item(
        pool, reply.stance == DEFENCE_OBJECTS ? &out->objections : &out->admitted,
        (struct draft_list_item){bytes_str(label),
                                 .text = draft_sanitise_sentences(pool, reply.text)});
}

/* The draft reports a defendant's admissions only if they bind him: he or an agent with special
 * powers made them, and the complaint was not amended since. */
static void add_allegation_replies_to_draft(const struct case_dispute   *c,
                                            const struct case_defendant *d,
                                            struct memory_pool *pool, struct drafted_answer *out)
{
    const struct statement_of_defence *answer = dispute_defendant_answer(c, d);
    const char *const further[] = {answer->further_defences.text, answer->grounds, answer->remarks};
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        add_reply_to_drafted_answer(pool, defence_rows[i].label, answer->row_replies[i], out);
    add_reply_to_drafted_answer(pool, DEFENCE_NOTICE, answer->acceleration_notice, out);
    if (!dispute_admissions_are_binding(c, d)) out->admitted.n = 0;
    for (size_t i = 0; i < answer->alleged_repayments_n; i++)
        append_draft_list_item(
            pool, &out->paid,
            (struct draft_list_item){.on = answer->alleged_repayments[i].on,
                                     .amount = answer->alleged_repayments[i].amount});
    for (size_t i = 0; i < COUNT_OF(further); i++)
        out->remarks =
            draft_concatenate_texts(pool, out->remarks, draft_sanitise_sentences(pool, further[i]));
}

static struct bytes describe_grounds_for_objection(struct memory_pool *pool, unsigned ground_bits)
{
    struct bytes text = {0};
    for (enum evidence_dispute_point p = DISPUTE_AUTHENTICITY; p <= DISPUTE_RELEVANCE; p++) {
        if ((ground_bits & STEP_BIT(p)) == 0) continue;
        if (text.n > 0) text = draft_concatenate_texts(pool, text, BYTES_LIT("、"));
        text = draft_concatenate_texts(pool, text, bytes_str(dispute_point_label(p)));
    }
    return text;
}

/* A defendant names his exhibit in the first person, which a court does not use. The sentence says
 * whose it is, so a leading 我的 goes. Any other such name is quoted. */
static struct bytes name_defendants_exhibit(struct memory_pool *pool, const char *typed)
{
    const struct bytes own = BYTES_LIT("我的");
    if (bytes_starts(bytes_str(typed), own) && typed[own.n] != 0) typed += own.n;
    const struct bytes name = draft_sanitise_line(pool, typed);
    if (strstr(typed, "我") == NULL) return name;
    return draft_concatenate_texts(pool, draft_concatenate_texts(pool, BYTES_LIT("“"), name),
                                   BYTES_LIT("”"));
}

static void add_exhibits_and_objections(const struct case_defendant *d, struct memory_pool *pool,
                                        struct drafted_answer *out)
{
    for (const struct submitted_document *p = d->papers; p < d->papers + d->papers_n; p++) {
        if (p->machine_state.kind == PARTY_PAPER_EVIDENCE)
            append_draft_list_item(
                pool, &out->exhibits,
                (struct draft_list_item){.what = name_defendants_exhibit(pool, p->content.name)});
        if (p->machine_state.kind == PARTY_PAPER_DISPUTE)
            append_draft_list_item(
                pool, &out->disputes,
                (struct draft_list_item){
                    describe_grounds_for_objection(pool, p->content.dispute_grounds),
                    draft_sanitise_sentences(pool, p->content.text),
                    .number = (uint64_t)p->content.evidence_item});
    }
}

/* Whether the docket has an answer by this defendant. An answer that the case system reports
 * without naming a party counts for every defendant. */
static bool has_docketed_answer(const struct docket *docket, int position)
{
    DOCKET_EACH(e, docket)
        if (e->code == DOCKET_DEFENCE && (e->party == position || e->party <= 0)) return true;
    return false;
}

static void add_defendant_answer_to_draft(const struct case_dispute   *c,
                                          const struct case_defendant *d, struct memory_pool *pool,
                                          struct suit_struct_array *out)
{
    const struct docket             *docket = &c->court_case.decoded.status.progress.docket;
    const struct submitted_document *paper = defendant_newest_answer(d);
    struct drafted_answer answer = {.who = draft_party_label(pool, &c->court_case, d->position)};
    answer.is_typed = paper != NULL && paper->content.answer != NULL;
    answer.is_unread =
        !answer.is_typed && (paper != NULL || has_docketed_answer(docket, d->position));
    answer.is_present = draft_party_attendance(&c->court_case, d->position) == RESULT_PRESENT;
    answer.is_outdated = dispute_answer_predates_amendment(c, d);
    if (answer.is_typed) add_allegation_replies_to_draft(c, d, pool, &answer);
    add_exhibits_and_objections(d, pool, &answer);
    DRAFT_APPEND(pool, *out, &answer);
}

/* --- adding the verification results and the pleadings to the draft judgment ------------------ */

static void add_evidence_check_results_to_draft(const struct dispute_evidence *e,
                                                struct memory_pool            *pool,
                                                struct judgment_pleadings     *out)
{
    for (const struct dispute_exhibit *x = e->exhibits; x < e->exhibits + e->exhibits_n; x++) {
        const struct draft_list_item item = {.number = (uint64_t)x->number};
        if (x->submission != NULL) continue;
        out->verified_n += evidence_result_proves_unaltered(x->result);
        if (!evidence_result_proves_unaltered(x->result))
            append_draft_list_item(pool, &out->unverified, item);
    }
}

/* Whether a defendant disputes the issue, or the judge does not find it as claimed. */
static bool is_issue_in_doubt(const struct case_award_calculation *a,
                              const struct disputed_issue         *issue)
{
    const enum docket_entry_outcome result = case_award_issue_outcome(a, issue)->result;
    return dispute_combined_defendants_stance(a->dispute, issue) == DEFENCE_OBJECTS ||
           (case_award_issue_outcome(a, issue)->source == OUTCOME_FOUND &&
            (result == RESULT_PARTLY || result == RESULT_NOT_PROVED));
}

static bool is_exhibit_challenged(const struct case_award_calculation *a, int64_t number)
{
    const struct case_dispute *c = a->dispute;
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++)
        if (issue->kind == ISSUE_EVIDENCE_ITEM && issue->number == number)
            return is_issue_in_doubt(a, issue);
    return false;
}

/* The platform can read only the objections that a defendant has submitted here. */
static bool has_unread_objection(const struct case_with_defendants *c)
{
    DOCKET_EACH(e, &c->decoded.status.progress.docket) {
        if (e->code != DOCKET_OBJECTION) continue;
        const struct case_defendant *d = case_defendant_at_position(c, e->party);
        bool                         is_read = false;
        for (size_t i = 0; d != NULL && i < d->papers_n; i++)
            is_read |= d->papers[i].machine_state.kind == PARTY_PAPER_DISPUTE;
        if (!is_read && (d != NULL || e->party <= 0)) return true;
    }
    return false;
}

static void count_admitted_exhibit(const struct fixing *f, struct judgment_pleadings *out)
{
    out->admitted_n++;
    if (f->is_imported) out->imported_n++;
    else if (recording_delay_is_late(f)) out->late_n++;
    else if (fixing_days(f) < 0) out->undated_n++;
}

/* The chain shows nothing about the time before an item was recorded, so the court must say why it
 * admits the item. Only the judge can find that items corroborate each other.
 * LAW 人民法院在线诉讼规则#16, LAW 人民法院在线诉讼规则#18 */
static void add_grounds_for_admitting_evidence(const struct case_award_calculation *a,
                                               struct memory_pool                  *pool,
                                               struct judgment_pleadings           *out)
{
    const struct case_dispute     *c = a->dispute;
    const struct dispute_evidence *e = &a->evidence;
    for (const struct dispute_exhibit *x = e->exhibits; x < e->exhibits + e->exhibits_n; x++) {
        if (x->submission != NULL) continue;
        if (is_exhibit_challenged(a, x->number)) {
            append_draft_list_item(pool, &out->challenged,
                                   (struct draft_list_item){.number = (uint64_t)x->number});
        } else if (evidence_result_proves_unaltered(x->result)) {
            count_admitted_exhibit(&x->recording_delay, out);
        }
    }
    out->has_unread_objection = has_unread_objection(&c->court_case);
    out->are_all_absent = out->has_default;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *d = &c->court_case.defendants[i];
        if (dispute_defendant_is_still_party(c, d))
            out->are_all_absent &=
                draft_party_attendance(&c->court_case, d->position) == RESULT_NOT_PRESENT;
    }
}

/* Takes a clause's number from the filing's element or the contract's verified record. If they
 * contradict each other, the judge must look it up. */
static struct bytes find_clause(const struct case_award_calculation *a, const char *element,
                                const char *field, struct memory_pool *pool)
{
    const struct bank_records_proved_by_evidence *p = &a->evidence.proved;
    const struct filed_suit_defendant_view        suit =
        case_data_for_defence_form(&a->dispute->court_case, 0);
    const struct bytes contract = bytes_str(filed_suit_element(&suit, "contract_number"));
    struct bytes       clause = bytes_str(filed_suit_element(&suit, element));
    for (size_t i = 0; i < p->rows.records_n; i++) {
        const struct voucher_record *r = &p->records[i];
        const struct bytes           recorded = proved_record_field(p, r, field);
        if (recorded.n == 0 || !proved_record_is_current_and_of_kind(p, r, "loan.contract") ||
            !bytes_eq(proved_record_field(p, r, "contract_no"), contract))
            continue;
        if (clause.n > 0 && !bytes_eq(clause, recorded)) return (struct bytes){0};
        clause = recorded;
    }
    return draft_sanitise_line(pool, pool_copy_string(pool, clause));
}

/* Where several have borrowed, or the borrower is dead, "the borrower" would name the wrong one. */
static void add_served_parties(const struct case_dispute *c, struct memory_pool *pool,
                               struct suit_struct_array *out)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(&c->court_case, 0);
    bool                                   has_other = false;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *d = &c->court_case.defendants[i];
        if (!complaint_service_needs(c, d)) continue;
        has_other |= strcmp(filed_suit_element(&suit, "borrower"), d->name) != 0;
        append_draft_list_item(
            pool, out,
            (struct draft_list_item){.what = draft_party_label(pool, &c->court_case, d->position)});
    }
    if (!has_other) out->n = 0;
}

/* A day of service that the plaintiff states counts only if the court finds the term as claimed. */
static void add_declaration_to_draft(const struct case_award_calculation *a,
                                     struct memory_pool *pool, struct judgment_pleadings *out)
{
    const struct pleaded_declaration declared =
        pleaded_declaration_read(a->dispute->court_case.decoded.filing.elements);
    const bool is_as_pleaded = declared.served_on.year != 0 && !declared.is_made_now &&
                               case_award_finding_on_dispute_topic(a, TOPIC_TERM) == RESULT_PROVED;
    out->is_declared = pleaded_declaration_exists(declared);
    out->served_on = is_as_pleaded ? declared.served_on : complaint_service_on_borrower(a->dispute);
    if (out->is_declared && !is_as_pleaded) add_served_parties(a->dispute, pool, &out->served);
}

struct judgment_pleadings judgment_pleadings_collect(const struct case_award_calculation *a,
                                                     struct memory_pool                  *pool)
{
    const struct case_dispute              *c = a->dispute;
    const struct filed_suit_defendant_view  suit = case_data_for_defence_form(&c->court_case, 0);
    const struct loan_records_completeness *records = &a->compared.repayment_review.completeness;

    struct judgment_pleadings out = {
        .lacks_records = a->compared.repayment_review.is_overdue,
        .is_amended = c->amended_ms > 0,
        .claims = draft_sanitise_sentences(pool, filed_suit_element(&suit, "claims_text")),
        .has_second_ground = strstr(filed_suit_element(&suit, "claims_text"), "同时作为") != NULL,
        .story = draft_sanitise_sentences(pool, filed_suit_element(&suit, "facts_text")),
        .acceleration_clause = find_clause(a, "acceleration_clause", "clause.acceleration", pool),
        .costs_clause = find_clause(a, "costs_clause", "clause.costs", pool),
        .notified_on = pleaded_facts_notice_day(c->court_case.decoded.filing.elements),
        .earlier_suit = draft_sanitise_sentences(pool, c->court_case.decoded.filing.earlier_suit)};
    add_declaration_to_draft(a, pool, &out);
    add_hearing_to_draft(&c->court_case, pool, &out);
    for (size_t i = 0; i < c->court_case.defendants_n; i++)
        if (dispute_defendant_is_still_party(c, &c->court_case.defendants[i]))
            add_defendant_answer_to_draft(c, &c->court_case.defendants[i], pool, &out.answers);
    POOL_EACH(item, c->court_case.decoded.filing.evidence)
        append_draft_list_item(
            pool, &out.exhibits,
            (struct draft_list_item){.what = draft_sanitise_line(pool, item->name)});
    add_evidence_check_results_to_draft(&a->evidence, pool, &out);
    add_grounds_for_admitting_evidence(a, pool, &out);
    if (repayment_review_is_complete(&a->compared.repayment_review))
        out.records_until = records->as_of;
    return out;
}
