#include "app/court/desk/case_disputed_issues.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/answer/defence_questionnaire.h"
#include "app/court/answer/filed_complaint_rendering.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/court_chain_records.h"
#include "base/beijing.h"
#include "base/text.h"

static const char *const topic_titles[] = {
    [TOPIC_CONTRACT] = "合同签订",       [TOPIC_DRAWDOWN] = "借款发放",
    [TOPIC_TERM] = "借款期限和还款方式", [TOPIC_RATE] = "借款利率",
    [TOPIC_REPAYMENT] = "还款和逾期",    [TOPIC_SUM] = "欠款金额",
    [TOPIC_GUARANTEE] = "担保",          [TOPIC_COSTS] = "费用和其他事项"};

bool issue_is_about_dispute_topic(const struct disputed_issue *issue, enum loan_dispute_topic topic)
{
    return issue->kind == ISSUE_TOPIC && issue->number == (int)topic;
}

static const char *title_of_dispute_topic(const struct disputed_issue *topic)
{
    for (size_t i = 0; i < topic->rows_n; i++)
        if (strcmp(defence_rows[topic->rows[i]].key, "B3") == 0)
            return "借款期限、还款方式和提前到期";
    return topic_titles[topic->number];
}

static void add_issue_to_dispute(struct case_dispute *c, struct disputed_issue issue)
{
    static const char *const prefixes[] = {"topic", "item", "party"};
    (void)snprintf(issue.key, sizeof issue.key, "%s-%d", prefixes[issue.kind], issue.number);
    if (issue.kind == ISSUE_EVIDENCE_ITEM)
        (void)snprintf(issue.title, sizeof issue.title, "原告证据 %d", issue.number);
    else
        (void)snprintf(issue.title, sizeof issue.title, "%s",
                       issue.kind == ISSUE_TOPIC ? title_of_dispute_topic(&issue) : "责任承担");
    c->issues[c->issues_n++] = issue;
}

static enum gz_err collect_plaintiff_statements(void *ctx, const struct paper *form,
                                                const struct paper *)
{
    struct case_dispute *c = ctx;
    for (size_t i = 0; i < form->rows_n; i++) {
        for (const struct answerable_complaint_row *row = defence_rows;
             row < defence_rows + DEFENCE_ROWS; row++) {
            if (!bytes_eq(form->rows[i].cells[0], bytes_str(row->key))) continue;
            if (form->rows[i].cells[1].n > 0)
                c->plaintiff_statements[row - defence_rows] =
                    pool_copy_string(&c->pool, form->rows[i].cells[1]);
            TRY(buf_add(&c->cited_evidence[row->dispute_topic], form->rows[i].evidence_numbers));
            TRY(buf_add_byte(&c->cited_evidence[row->dispute_topic], ','));
        }
    }
    return pool_check_for_failed_allocation(&c->pool);
}

bool issue_cites_evidence_item(const struct disputed_issue *issue, int64_t evidence_number)
{
    for (struct bytes rest = issue->cited_evidence; rest.n > 0;) {
        const size_t end = bytes_find(rest, ',');
        uint64_t     number = 0;
        if (text_to_u64(bytes_slice(rest, 0, end), INT64_MAX, &number) == GZ_OK &&
            (int64_t)number == evidence_number)
            return true;
        rest = bytes_slice(rest, end + 1, rest.n);
    }
    return issue->kind == ISSUE_EVIDENCE_ITEM && issue->number == evidence_number;
}

/* Adds a disputed issue for each standard topic (contract, interest rate and so on) that this
 * complaint mentions. The topic "costs and other matters" is always added, because any defendant
 * may raise further defences. */
static enum gz_err add_issue_per_dispute_topic(struct case_dispute *c)
{
    DEFER(defence_questionnaire_fini) struct defence_questionnaire asked = {0};
    const struct filed_suit_defendant_view                         suit = {
        .filing_json = c->court_case.decoded.filing.stored, .court = "本院"};
    TRY(defence_questionnaire_build(&suit, "被告", &asked));
    TRY(fill_other_form_from_filed_complaint(
        &(struct filed_complaint){suit.filing_json, suit.court},
        &(struct form_filled_from_complaint){.template_name = "forms/contest-claims",
                                             .on_filled = collect_plaintiff_statements,
                                             .ctx = c}));
    for (int number = TOPIC_CONTRACT; number <= TOPIC_COSTS; number++) {
        struct disputed_issue topic = {ISSUE_TOPIC, number,
                                       .cited_evidence = buf_bytes(&c->cited_evidence[number])};
        topic.rows_n = defence_list_complaint_rows_on_topic(&asked, number, topic.rows);
        if (topic.rows_n > 0 || number == TOPIC_COSTS) add_issue_to_dispute(c, topic);
    }
    return GZ_OK;
}

static enum gz_err build_issue_list(struct case_dispute *c)
{
    const struct case_with_defendants *of = &c->court_case;
    c->issues =
        calloc(TOPIC_COSTS + of->decoded.filing.evidence.n + of->defendants_n, sizeof *c->issues);
    if (c->issues == NULL) return GZ_MEMORY;
    TRY(add_issue_per_dispute_topic(c));
    POOL_EACH(item, of->decoded.filing.evidence)
        add_issue_to_dispute(c,
                             (struct disputed_issue){ISSUE_EVIDENCE_ITEM, (int)item->number,
                                                     .name = item->name, .purpose = item->proves});
    for (const struct case_defendant *d = of->defendants; d < of->defendants + of->defendants_n;
         d++)
        if (dispute_defendant_is_still_party(c, d))
            add_issue_to_dispute(c, (struct disputed_issue){ISSUE_LIABILITY, d->position,
                                                            .name = d->participant->label});
    return GZ_OK;
}

/* Updates c->amended_ms, the time at which the complaint was last amended. A filing's
 * `change_number` is a timestamp in milliseconds. */
static enum gz_err track_latest_amendment_time(void *ctx, const struct filing_row *follow_up)
{
    struct case_dispute *c = ctx;
    if (strcmp(follow_up->kind, "amendment") == 0 && filing_changes_suit(follow_up) &&
        (int64_t)follow_up->change_number > c->amended_ms)
        c->amended_ms = (int64_t)follow_up->change_number;
    return GZ_OK;
}

bool dispute_answer_predates_amendment(const struct case_dispute *c, const struct case_defendant *d)
{
    const struct submitted_document *answer = defendant_newest_answer(d);
    const struct date                amended_on = date_in_beijing(court_time_of_ms(c->amended_ms));
    return answer != NULL &&
           (time_to_ms(answer->received_at) < c->amended_ms ||
            date_to_days(answer->machine_state.received_on) < date_to_days(amended_on));
}

enum gz_err dispute_load(struct case_dispute *c, const struct court_staff_context *d,
                         int64_t suit_id)
{
    TRY(case_with_defendants_load(&c->court_case, d, suit_id));
    c->answers = calloc(c->court_case.defendants_n + 1, sizeof *c->answers);
    if (c->answers == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct submitted_document *paper =
            defendant_newest_answer(&c->court_case.defendants[i]);
        if (paper != NULL && paper->content.answer != NULL)
            TRY(defence_decode(paper->content.answer, &c->answers[i]));
    }
    TRY(filing_row_list_follow_ups(d->db, suit_id, track_latest_amendment_time, c));
    return build_issue_list(c);
}

void dispute_fini(struct case_dispute *c)
{
    for (size_t i = 0; c->answers != NULL && i < c->court_case.defendants_n; i++)
        defence_fini(&c->answers[i]);
    free(c->answers);
    free(c->issues);
    pool_fini(&c->pool);
    for (size_t i = 0; i < COUNT_OF(c->cited_evidence); i++) buf_fini(&c->cited_evidence[i]);
    case_with_defendants_fini(&c->court_case);
}

bool dispute_defendant_is_still_party(const struct case_dispute *c, const struct case_defendant *d)
{
    return court_case_has_party(&c->court_case.decoded.status.progress, d->position);
}

const struct statement_of_defence *dispute_defendant_answer(const struct case_dispute   *c,
                                                            const struct case_defendant *d)
{
    return &c->answers[d - c->court_case.defendants];
}

static enum defence_stance combine_defendant_stances(enum defence_stance a, enum defence_stance b)
{
    if (a == DEFENCE_OBJECTS || b == DEFENCE_OBJECTS) return DEFENCE_OBJECTS;
    return a == b ? a : DEFENCE_SILENT;
}

/* Returns the defendant's stance on a topic such as the interest rate. A defendant who uses a
 * preprinted form may object to something that the complaint does not allege; that objection still
 * counts. */
static enum defence_stance defence_stance_on_dispute_topic(
    const struct statement_of_defence *answer, const struct disputed_issue *topic)
{
    enum defence_stance stance =
        topic->number == TOPIC_COSTS ? answer->further_defences.stance : DEFENCE_AGREES;
    if (topic->number == TOPIC_TERM && answer->acceleration_notice.stance == DEFENCE_OBJECTS)
        return DEFENCE_OBJECTS;
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        if (defence_rows[i].dispute_topic == topic->number &&
            answer->row_replies[i].stance == DEFENCE_OBJECTS)
            return DEFENCE_OBJECTS;
    for (size_t i = 0; i < topic->rows_n; i++)
        stance = combine_defendant_stances(stance, answer->row_replies[topic->rows[i]].stance);
    return stance;
}

/* A defendant's answer binds him only if it is his own or that of an agent with special powers,
 * because an agent needs those to admit a claim (LAW 民事诉讼法#62). */
bool dispute_admissions_are_binding(const struct case_dispute *c, const struct case_defendant *d)
{
    const struct submitted_document *answer = defendant_newest_answer(d);
    return answer != NULL && !answer->is_by_general_agent &&
           !dispute_answer_predates_amendment(c, d);
}

enum defence_stance dispute_defendant_stance(const struct case_dispute   *c,
                                             const struct disputed_issue *issue,
                                             const struct case_defendant *d)
{
    if (issue->kind == ISSUE_TOPIC) {
        const enum defence_stance stance =
            defence_stance_on_dispute_topic(dispute_defendant_answer(c, d), issue);
        return stance == DEFENCE_AGREES && !dispute_admissions_are_binding(c, d) ? DEFENCE_SILENT
                                                                                 : stance;
    }
    for (size_t i = 0; issue->kind == ISSUE_EVIDENCE_ITEM && i < d->papers_n; i++)
        if (d->papers[i].machine_state.kind == PARTY_PAPER_DISPUTE &&
            d->papers[i].content.evidence_item == issue->number)
            return DEFENCE_OBJECTS;
    return DEFENCE_SILENT;
}

enum defence_stance dispute_combined_defendants_stance(const struct case_dispute   *c,
                                                       const struct disputed_issue *issue)
{
    enum defence_stance stance = DEFENCE_AGREES;
    bool                has_defendant = false;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        if (!dispute_defendant_is_still_party(c, &c->court_case.defendants[i])) continue;
        stance = combine_defendant_stances(
            stance, dispute_defendant_stance(c, issue, &c->court_case.defendants[i]));
        has_defendant = true;
    }
    return has_defendant ? stance : DEFENCE_SILENT;
}
