#include "litigation/judged/delivered_paper.h"

#include <string.h>

#include "litigation/step_number.h"

enum { TITLE_WORDS_MAX = 6, TITLE_LINE_SIZE = 36 };

#define OF_ACCEPTANCE "受理案件通知", "受理通知", "立案通知", "受理执行案件通知"
#define OF_FREEZE     "裁定书", "保全", "查封", "冻结", "协助执行"
#define OF_MEASURE    "裁定书", "决定书", "限制消费", "拍卖", "查询", "和解"
static const struct proving_title {
    enum loan_event_kind event;
    const char          *words[TITLE_WORDS_MAX]; /* The title holds one of these. */
} proving_titles[] = {
    {EVENT_ACCEPTED, {OF_ACCEPTANCE}},
    {EVENT_FEE_DUE, {"交费通知", "缴费通知", "缴款通知", "费用通知", "诉讼费通知", "受理费通知"}},
    {EVENT_SERVED, {"送达", "公告"}},
    {EVENT_PROOF_DUE, {"举证通知"}},
    {EVENT_HEARING, {"传票", "开庭通知", "出庭通知"}},
    {EVENT_DECIDED, {"判决书"}},
    {EVENT_DECISION_SERVED, {"判决书", "送达", "公告"}},
    {EVENT_EFFECTIVE, {"生效"}},
    {EVENT_ENFORCEMENT, {"收件", "收据", "回执", "凭证", "恢复执行"}},
    {EVENT_ENFORCEMENT_NUMBERED, {OF_ACCEPTANCE, "恢复执行"}},
    {EVENT_PRESERVED, {OF_FREEZE}},
    {EVENT_RELEASED, {OF_FREEZE}},
    {EVENT_MEASURE, {OF_MEASURE}},
    {EVENT_MEASURE_LIFTED, {OF_MEASURE}},
    {EVENT_ENFORCEMENT_ENDED, {"裁定书", "结案", "终本", "终结"}}};

/* A long box of contacts hides the title from the heading's reader. The title then stands directly
 * before the number. */
static struct bytes title_of_paper(const struct judgment_heading *head)
{
    if (head->title != TITLE_OTHER) return bytes_str(judgment_heading_title_label(head->title));
    if (head->other_title[0] != 0 || !head->number.is_known) return bytes_str(head->other_title);
    const struct bytes opening = bytes_str(head->opening);
    const size_t       end = (size_t)(case_number_find(opening).p - opening.p);
    return bytes_slice(opening, end > TITLE_LINE_SIZE ? end - TITLE_LINE_SIZE : 0, end);
}

static bool holds_word(struct bytes text, const char *word)
{
    return text.n > 0 && memmem(text.p, text.n, word, strlen(word)) != NULL;
}

/* Notices of acceptance share their title, and only the number tells the procedure. A number of
 * another type, such as 民特, tells nothing. */
static bool has_number_of_procedure(const struct judgment_heading *head, enum loan_event_kind event)
{
    return head->number.type == CASE_TYPE_OTHER || !delivered_paper_brings_number(event) ||
           step_number_has_type(event, head->number.type);
}

static bool proves_event(const struct judgment_heading *head, enum loan_event_kind event)
{
    const struct bytes title = title_of_paper(head);
    /* 不予受理通知书, 退费通知书 and 送达地址确认书 only resemble a wanted title. */
    if (holds_word(title, "不予") || holds_word(title, "退") || holds_word(title, "确认书"))
        return false;
    for (const struct proving_title *t = proving_titles;
         t < proving_titles + COUNT_OF(proving_titles); t++)
        for (size_t i = 0; t->event == event && i < TITLE_WORDS_MAX && t->words[i] != NULL; i++)
            if (holds_word(title, t->words[i])) return has_number_of_procedure(head, event);
    return false;
}

bool delivered_paper_is_usual_for(enum loan_event_kind event)
{
    for (size_t i = 0; i < COUNT_OF(proving_titles); i++)
        if (proving_titles[i].event == event) return true;
    return false;
}

bool delivered_paper_brings_number(enum loan_event_kind event)
{
    return event == EVENT_ACCEPTED || event == EVENT_ENFORCEMENT_NUMBERED;
}

static bool has_defendant(const struct delivery_case *c, const char *name)
{
    for (size_t i = 0; c != NULL && i < c->defendants.n; i++)
        if (strcmp(c->defendants.all[i], name) == 0) return true;
    return false;
}

/* Whether the paper names a defendant of `c` whom `other` lacks. `other` may be NULL. */
static bool names_defendant_beyond(const struct judgment_heading *head,
                                   const struct delivery_case *c, const struct delivery_case *other)
{
    for (size_t i = 0; i < c->defendants.n; i++)
        if (!has_defendant(other, c->defendants.all[i]) &&
            judgment_heading_names_defendant(head, c->defendants.all[i]))
            return true;
    return false;
}

static bool is_same_case(const struct delivery_case *a, const struct delivery_case *b)
{
    return a == b ||
           (a->case_number[0] != 0 && case_number_is_same(a->case_number, b->case_number));
}

/* The defendant may have another suit. A case that has its number already is not the one that the
 * court accepts now, and an enforcement's notice may cite the judgment that it enforces. */
static bool may_get_new_number(const struct judgment_heading *head, enum loan_event_kind event,
                               const struct delivery_case *c)
{
    if (c->case_number[0] == 0) return true;
    if (event == EVENT_ACCEPTED) return false;
    return !case_number_type_is_cited(CASE_TYPE_TRIAL, head->opening) ||
           case_number_is_cited(c->case_number, head->opening);
}

static const char *doubt_about_names(const struct judgment_heading *head, const struct delivery *d)
{
    if (head->number.is_several) return "含多个案号";
    for (size_t i = 0; i < d->other_borrowers.n; i++)
        if (judgment_heading_names_defendant(head, d->other_borrowers.all[i]))
            return "未勾选的案件中有同名被告";
    return NULL;
}

/* One guarantor may be a defendant in every case of a batch, and in cases outside it. So a case
 * yields to one of which the paper names more, and its first defendant must be among those named.
 */
static void match_by_names(const struct judgment_heading *head, const struct delivery *d,
                           struct delivery_match *out)
{
    const struct delivery_case *best = NULL;
    for (size_t i = 0; i < d->cases.n; i++) {
        const struct delivery_case *c = &d->cases.all[i];
        out->fits[i] =
            names_defendant_beyond(head, c, NULL) && may_get_new_number(head, d->event, c);
        if (out->fits[i] && names_defendant_beyond(head, c, best)) best = c;
    }
    if (best == NULL) return;
    bool is_one_case = true, names_first = false;
    for (size_t i = 0; i < d->cases.n; i++) {
        const struct delivery_case *c = &d->cases.all[i];
        if (!out->fits[i]) continue;
        if (is_same_case(c, best))
            names_first |= judgment_heading_names_defendant(head, c->defendants.all[0]);
        else if (names_defendant_beyond(head, best, c) && !names_defendant_beyond(head, c, best))
            out->fits[i] = false;
        else is_one_case = false;
    }
    if (!is_one_case || !names_first || head->number.type == CASE_TYPE_OTHER) return;
    out->doubt = doubt_about_names(head, d);
    if (out->doubt == NULL) out->outcome = DELIVERY_MATCHED;
}

static bool has_number(const struct judgment_heading *head, const char *number)
{
    return head->number.is_known && number != NULL &&
           case_number_is_same(head->number.printed, number);
}

struct delivery_match delivered_paper_match(const struct judgment_heading *head,
                                            const struct delivery         *d)
{
    assert(d->cases.n <= DELIVERY_CASES_MAX);
    if (head->further_number[0] != 0) return (struct delivery_match){.outcome = DELIVERY_BUNDLED};
    if (!proves_event(head, d->event)) return (struct delivery_match){.outcome = DELIVERY_UNUSED};
    struct delivery_match match = {.outcome = DELIVERY_UNDECIDED};
    /* Several loans may be one case, and then share the paper. */
    for (size_t i = 0; i < d->cases.n; i++) {
        const struct delivery_case *c = &d->cases.all[i];
        match.fits[i] = has_number(head, c->case_number) || has_number(head, c->enforcement_number);
        if (match.fits[i]) match.outcome = DELIVERY_MATCHED;
    }
    /* The bank keeps no number of a freeze, so only the names tell its case. */
    const bool is_number_unknown =
        delivered_paper_brings_number(d->event) || head->number.type == CASE_TYPE_FREEZE;
    if (match.outcome != DELIVERY_MATCHED && is_number_unknown) match_by_names(head, d, &match);
    return match;
}
