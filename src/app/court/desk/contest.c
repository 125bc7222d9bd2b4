#include "app/court/desk/contest.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/answer/defence_questions.h"
#include "app/court/answer/filed_complaint.h"
#include "app/court/filed_value.h"
#include "app/court/filing/supplemented.h"
#include "app/court/make_receipt.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_value.h"

static const char *const topic_titles[] = {
    [TOPIC_CONTRACT] = "合同签订",       [TOPIC_DRAWDOWN] = "借款发放",
    [TOPIC_TERM] = "借款期限和还款方式", [TOPIC_RATE] = "借款利率",
    [TOPIC_REPAYMENT] = "还款和逾期",    [TOPIC_SUM] = "欠款金额",
    [TOPIC_GUARANTEE] = "担保",          [TOPIC_COSTS] = "费用和其他事项"};

bool issue_is_topic(const struct issue *issue, enum contest_topic topic)
{
    return issue->kind == ISSUE_TOPIC && issue->number == (int)topic;
}

static const char *title_of_topic(int topic, const json_t *claim)
{
    return filed_row(json_object_get(claim, "rows"), "row", "B3") != NULL
               ? "借款期限、还款方式和提前到期"
               : topic_titles[topic];
}

static void add_issue(struct contest *c, enum issue_kind kind, int number, const json_t *claim)
{
    static const char *const prefixes[] = {"topic", "item", "party"};
    struct issue            *issue = &c->issues[c->issues_n++];
    *issue = (struct issue){.kind = kind, .number = number, .claim = claim};
    if (kind == ISSUE_TOPIC) issue->cited = buf_bytes(&c->cited[number]);
    (void)snprintf(issue->key, sizeof issue->key, "%s-%d", prefixes[kind], number);
    if (kind == ISSUE_ITEM)
        (void)snprintf(issue->title, sizeof issue->title, "原告证据 %d", number);
    else
        (void)snprintf(issue->title, sizeof issue->title, "%s",
                       kind == ISSUE_TOPIC ? title_of_topic(number, claim) : "责任承担");
}

static int number_of(const json_t *object)
{
    return (int)json_member_int(object, "number");
}

static enum gz_err list_issues(struct contest *c)
{
    const json_t *items = json_object_get(c->of.open.line, "evidence"), *one;
    size_t        i;
    c->issues =
        calloc(TOPIC_COSTS + json_array_size(items) + c->of.defendants_n, sizeof *c->issues);
    if (c->issues == NULL) return GZ_MEMORY;
    json_array_foreach(c->topics, i, one) add_issue(c, ISSUE_TOPIC, number_of(one), one);
    json_array_foreach(items, i, one) add_issue(c, ISSUE_ITEM, number_of(one), one);
    for (i = 0; i < c->of.defendants_n; i++) {
        const struct case_defendant *d = &c->of.defendants[i];
        if (contest_has_defendant(c, d)) add_issue(c, ISSUE_LIABILITY, d->place, d->participant);
    }
    return GZ_OK;
}

static enum gz_err collect_claims(void *ctx, const struct paper *form,
                                  const struct paper *complaint)
{
    struct contest *c = ctx;
    (void)complaint;
    for (size_t i = 0; i < form->rows_n; i++) {
        for (const struct defence_row *row = defence_rows; row < defence_rows + DEFENCE_ROWS;
             row++) {
            if (!bytes_eq(form->rows[i].cells[0], bytes_str(row->key))) continue;
            json_member_set(c->claims, row->key, form->rows[i].cells[1]);
            TRY(buf_add(&c->cited[row->topic], form->rows[i].evidence));
            TRY(buf_add_byte(&c->cited[row->topic], ','));
        }
    }
    return GZ_OK;
}

bool issue_cites(const struct issue *issue, int64_t item)
{
    for (struct bytes rest = issue->cited; rest.n > 0;) {
        const size_t end = bytes_find(rest, ',');
        uint64_t     number = 0;
        if (text_to_u64(bytes_slice(rest, 0, end), INT64_MAX, &number) == GZ_OK &&
            (int64_t)number == item)
            return true;
        rest = bytes_slice(rest, end + 1, rest.n);
    }
    return issue->kind == ISSUE_ITEM && issue->number == item;
}

/* Any defendant may have further defences, so the last topic needs no row. */
static enum gz_err read_topics(struct contest *c, const struct filed_suit *suit)
{
    DEFER(defence_questions_fini) struct defence_questions asked = {0};
    TRY(defence_questions_read(suit, "被告", &asked));
    c->topics = json_array();
    for (int topic = TOPIC_CONTRACT; topic <= TOPIC_COSTS; topic++) {
        DEFER(json_unref) json_t *rows = defence_topic_rows_json(&asked, topic);
        if (rows != NULL && json_array_size(rows) == 0 && topic != TOPIC_COSTS) continue;
        if (json_array_append_new(c->topics,
                                  json_pack("{s:i, s:O}", "number", topic, "rows", rows)) != 0)
            return GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err read_complaint(struct contest *c)
{
    const struct filed_suit suit = {.line = c->of.open.line, .court = "本院"};
    c->claims = json_object();
    if (c->claims == NULL) return GZ_MEMORY;
    TRY(read_topics(c, &suit));
    return filed_form_fill(
        &(struct filed_complaint){suit.line, suit.court},
        &(struct filed_form){.name = "forms/contest-claims", .use = collect_claims, .ctx = c});
}

/* A filing's place is the millisecond of its last change, which here is the grant. */
static enum gz_err note_amendment(void *ctx, const struct filing_row *later)
{
    struct contest *c = ctx;
    if (strcmp(later->kind, "amendment") == 0 && supplemented_by(later) &&
        (int64_t)later->place > c->amended_ms)
        c->amended_ms = (int64_t)later->place;
    return GZ_OK;
}

bool contest_answer_is_outdated(const struct contest *c, const struct case_defendant *d)
{
    const struct submitted_paper *answer = case_defendant_answer(d);
    const struct date             amended_on = date_in_beijing(court_time_of_ms(c->amended_ms));
    return answer != NULL && (time_to_ms(answer->received_at) < c->amended_ms ||
                              date_to_days(answer->step.came_on) < date_to_days(amended_on));
}

enum gz_err contest_open(struct contest *c, const struct court_desk *d, int64_t suit_id)
{
    TRY(party_case_open(&c->of, d, suit_id));
    c->answers = calloc(c->of.defendants_n + 1, sizeof *c->answers);
    if (c->answers == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < c->of.defendants_n; i++) {
        const struct submitted_paper *paper = case_defendant_answer(&c->of.defendants[i]);
        if (paper != NULL && paper->content.answer != NULL)
            TRY(defence_decode(paper->content.answer, &c->answers[i]));
    }
    TRY(filing_row_about(d->db, suit_id, note_amendment, c));
    TRY(read_complaint(c));
    return list_issues(c);
}

void contest_fini(struct contest *c)
{
    for (size_t i = 0; c->answers != NULL && i < c->of.defendants_n; i++)
        defence_fini(&c->answers[i]);
    free(c->answers);
    free(c->issues);
    json_decref(c->topics);
    json_decref(c->claims);
    for (size_t i = 0; i < COUNT_OF(c->cited); i++) buf_fini(&c->cited[i]);
    party_case_fini(&c->of);
}

bool contest_has_defendant(const struct contest *c, const struct case_defendant *d)
{
    return case_course_has_party(&c->of.open.course, d->place);
}

const struct defence *contest_answer(const struct contest *c, const struct case_defendant *d)
{
    return &c->answers[d - c->of.defendants];
}

static enum defence_stance join_stances(enum defence_stance a, enum defence_stance b)
{
    if (a == DEFENCE_OBJECTS || b == DEFENCE_OBJECTS) return DEFENCE_OBJECTS;
    return a == b ? a : DEFENCE_SILENT;
}

/* An objection counts even if its row does not occur in the suit, as on a paper form. */
static enum defence_stance stance_on_topic(const struct defence *answer, const struct issue *topic)
{
    enum defence_stance stance =
        topic->number == TOPIC_COSTS ? answer->other.stance : DEFENCE_AGREES;
    const json_t *row;
    size_t        i;
    if (topic->number == TOPIC_TERM && answer->notice.stance == DEFENCE_OBJECTS)
        return DEFENCE_OBJECTS;
    for (i = 0; i < DEFENCE_ROWS; i++)
        if (defence_rows[i].topic == topic->number && answer->rows[i].stance == DEFENCE_OBJECTS)
            return DEFENCE_OBJECTS;
    json_array_foreach(json_object_get(topic->claim, "rows"), i, row) {
        const int at = defence_row_find(json_member_str(row, "row"));
        stance = join_stances(stance, at < 0 ? DEFENCE_SILENT : answer->rows[at].stance);
    }
    return stance;
}

/* LAW 民事诉讼法#62: an agent needs special powers to admit a claim. */
bool contest_answer_is_binding(const struct contest *c, const struct case_defendant *d)
{
    const struct submitted_paper *answer = case_defendant_answer(d);
    return answer != NULL && !answer->is_by_general_agent && !contest_answer_is_outdated(c, d);
}

enum defence_stance contest_stance(const struct contest *c, const struct issue *issue,
                                   const struct case_defendant *d)
{
    if (issue->kind == ISSUE_TOPIC) {
        const enum defence_stance stance = stance_on_topic(contest_answer(c, d), issue);
        return stance == DEFENCE_AGREES && !contest_answer_is_binding(c, d) ? DEFENCE_SILENT
                                                                            : stance;
    }
    for (size_t i = 0; issue->kind == ISSUE_ITEM && i < d->papers_n; i++)
        if (d->papers[i].step.kind == PARTY_PAPER_DISPUTE &&
            d->papers[i].content.item == issue->number)
            return DEFENCE_OBJECTS;
    return DEFENCE_SILENT;
}

enum defence_stance contest_joint_stance(const struct contest *c, const struct issue *issue)
{
    enum defence_stance stance = DEFENCE_AGREES;
    bool                has_defendant = false;
    for (size_t i = 0; i < c->of.defendants_n; i++) {
        if (!contest_has_defendant(c, &c->of.defendants[i])) continue;
        stance = join_stances(stance, contest_stance(c, issue, &c->of.defendants[i]));
        has_defendant = true;
    }
    return has_defendant ? stance : DEFENCE_SILENT;
}
