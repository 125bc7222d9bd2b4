#include "api/litigation/suit/suit_now.h"

#include <stdlib.h>
#include <string.h>

#include "api/litigation/suit/demand_acts.h"
#include "api/page_act.h"
#include "app/litigation/draft/check_suit.h"
#include "app/litigation/draft/contract_signature.h"
#include "app/litigation/filing/suit_demands.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/notice/delivered_call.h"
#include "app/litigation/settings/suit_settings.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_of.h"
#include "host/json_ref.h"

enum { REASON_MAX = 1500 }; /* bytes; of one about a finding DECISION_MAX */

struct now {
    const struct litigation *l;
    const struct page_call  *call;
    struct suit_view        *v;
    struct suit_demands      demands;
    struct screened_loan     today;     /* what a new draft would meet; empty where none is made */
    json_t                  *decisions; /* reasons of the draft in hand that hold of it too */
    json_t                  *changes;   /* since the draft, that no answer has */
    bool                     is_at_court; /* it has the suit, and waits for nothing from the bank */
    bool                     is_waiting;  /* for better papers, and nobody has approved any yet */
    bool                     is_outdated, is_settled;
    bool                     wants_draft; /* that is the next step */
    struct next_draft        mended;
    bool                     has_mended;
    json_t                  *list;   /* of demands, as the page gets them */
    size_t                   open_n; /* of those, that hold up a draft */
};

static void now_fini(struct now *n)
{
    suit_demands_fini(&n->demands);
    screened_loan_fini(&n->today);
    next_draft_fini(&n->mended);
    json_decref(n->decisions);
    json_decref(n->changes);
    json_decref(n->list);
}

static size_t count_stops(const struct suit_findings *findings)
{
    size_t stops = 0;
    POOL_EACH(f, *findings)
        stops += f->level == FINDING_STOP && f->id != FINDING_SCREEN_UNPUBLISHED;
    return stops;
}

static bool is_in_hand(const struct now *n)
{
    return !n->is_at_court && n->v->s.state != SUIT_DROPPED;
}

/* --- how things stand ------------------------------------------------------------------------- */

static void keep_decisions(struct now *n)
{
    const struct suit_findings *own = &n->v->check.findings, *todays = &n->today.findings;
    POOL_EACH(f, *own) {
        /* What is answered on the page is the later word, and a draft takes it in by itself. */
        if (f->decision == NULL || finding_demand_answer(&n->demands, todays, f->id).is_given)
            continue;
        DEFER(json_unref) json_t *then = finding_demand_words(own, f->id);
        DEFER(json_unref) json_t *today = finding_demand_words(todays, f->id);
        if (json_equal(then, today))
            json_object_set_new(n->decisions, finding_row(f->id)->code, json_string(f->decision));
    }
    suit_findings_decide(&n->today.findings, n->decisions);
}

/* As suit_draft_prepare does, without waiting and without evidence. */
static enum gz_err screen_today(struct now *n)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct litigation   *l = n->l;
    struct screened_loan      *s = &n->today;
    const struct screening asked = {bytes_str(n->v->facts.matter), date_in_beijing(n->call->now),
                                    .open = &n->v->loaded};
    TRY(loan_screen(l, &asked, s, &why));
    if (s->suit != NULL) {
        TRY(contract_signature_check(l->bank, l->db, &s->facts, n->call->now, &s->findings));
        TRY(suit_check_rules(s->suit, true, &s->findings));
    }
    suit_demands_decide(&n->demands, &s->findings);
    keep_decisions(n);
    return GZ_OK;
}

/* A court that misses nothing but the seal is answered by it. */
static void answer_by_seal(struct now *n)
{
    if (n->demands.asked.n == 0 || n->demands.asked.all[0].answer.is_given) return;
    if (n->v->at.has_new_seal && court_status_asks_only_seal(n->v->at.status))
        n->demands.asked.all[0].answer =
            (struct demand_answer){.is_given = true, .did = "已盖章。"};
}

static enum gz_err now_read(struct now *n)
{
    const struct suit *s = &n->v->s;
    TRY(suit_demands_read(n->l, n->v->facts.matter_id, &n->v->loaded, &n->demands));
    const bool wants_papers = suit_wants_new_papers(&n->v->at);
    n->is_at_court = n->v->at.is_filed && !wants_papers && s->state != SUIT_DROPPED;
    n->is_waiting = wants_papers && !suit_has_answering_papers(s, &n->v->at);
    n->is_outdated = n->v->check.changes.rows != NULL && !case_progress_is_over(n->v->at.progress);
    n->is_settled = n->is_outdated && n->v->check.changes.is_settled;
    n->decisions = json_object();
    if (!is_in_hand(n)) n->demands.asked.n = 0;
    if (!n->is_waiting) answer_by_seal(n);
    n->wants_draft =
        is_in_hand(n) && !n->is_settled &&
        (s->id == 0 || s->state == SUIT_RETURNED || n->is_outdated ||
         (s->state == SUIT_APPROVED && n->is_waiting) || count_stops(&n->v->check.findings) > 0 ||
         suit_demands_are_ahead(&n->demands, s));
    if (n->wants_draft || (is_in_hand(n) && account_may(&n->call->who, ACT_SUIT_DRAFT)))
        TRY(screen_today(n));
    n->changes = suit_demands_unnamed(&n->demands, s, n->v->check.changes.rows);
    return GZ_OK;
}

/* --- demands ---------------------------------------------------------------------------------- */

static bool may_mend(const struct now *n)
{
    return is_in_hand(n) && account_may(&n->call->who, ACT_SUIT_MEND);
}

static struct demand_place place_of(const struct now *n, const json_t *suit, const char *key)
{
    return (struct demand_place){.mended = n->has_mended ? &n->mended : NULL,
                                 .facts = &n->v->facts,
                                 .suit = suit,
                                 .reference = n->v->s.reference,
                                 .key = key};
}

static json_t *answer_json(const struct demand_answer *answer)
{
    char              at[TIME_TEXT_SIZE];
    const struct time then = {.s = answer->at_ms / 1000};
    if (!answer->is_given) return NULL;
    return json_pack("{s:s*, s:s*, s:O*, s:s*, s:s*}", "why", answer->why, "did", answer->did,
                     "changes", answer->changes, "by", answer->by, "at",
                     then.s == 0 ? NULL : time_encode(then, BEIJING_MINUTES, at));
}

/* Who may not mend is still led to the place: the settings, for one, are the reviewer's. */
static json_t *acts_for_him(const struct now *n, json_t *acts)
{
    for (size_t i = json_array_size(acts); !may_mend(n) && i-- > 0;)
        if (json_object_get(json_array_get(acts, i), "to") == NULL) json_array_remove(acts, i);
    return acts;
}

static void add_undo(const char *key, json_t *acts)
{
    const struct page_act a = {
        .key = "undo", .with = json_pack("{s:s}", "demand", key), .name = "修改答复"};
    json_array_append_new(acts, page_act_json(&a));
}

static void add_asked(struct now *n, const struct demand *asked)
{
    const struct demand_answer *answer = &asked->answer;
    const struct demand_place   p = place_of(n, n->today.suit, asked->key);
    const char                 *asker = asked->from == DEMAND_FROM_COURT ? "法院" : "复核人";
    json_t                     *acts = json_array();
    /* The lines of a return are closed once the draft that answers them is made. */
    const bool is_closed = asked->from == DEMAND_FROM_REVIEWER && n->v->s.state != SUIT_RETURNED;
    if (!answer->is_given) demand_acts_of_asked(&p, asked, acts);
    if (!answer->is_given || (answer->why != NULL && !is_closed))
        demand_acts_explain(asked->key, asker, answer->why, acts);
    if (answer->by != NULL && !is_closed) add_undo(asked->key, acts);
    n->open_n += !answer->is_given;
    json_array_append_new(
        n->list, JSON_OBJECT_OF(
                     PUT("key", asked->key), PUT("from", demand_source_name(asked->from)),
                     PUT("code", asked->code), PUT("words", asked->words), PUT("says", asked->says),
                     PUT("grade", "stop"), PUT("acts", acts_for_him(n, acts)),
                     PUT_IF_ANY("answer", answer_json(answer))));
}

/* "请补填：被告类型" says nothing of whom. */
static json_t *words_of_finding(const json_t *suit, const struct suit_finding *finding)
{
    static const char front[] = "/defendants/";
    const char       *place = finding->place, *reason = finding->reason;
    if (strncmp(place, front, strlen(front)) != 0) return json_string(reason);
    const json_t *d = json_array_get(json_object_get(suit, "defendants"),
                                     strtoul(place + strlen(front), NULL, 10));
    if (json_object_get(d, "name") == NULL) d = json_object_get(d, "operator");
    const char *name = json_member_str(d, "name");
    return name[0] == 0 ? json_string(reason) : json_sprintf("%s（%s）", reason, name);
}

/* A finding's words mask addresses, but staff must read both to choose one. */
static json_t *addresses_of_finding(const struct suit_finding *finding)
{
    json_t *words = json_string("");
    if (finding->id != FINDING_CONFLICT_ADDRESS && finding->id != FINDING_CONFLICT_NEWER_ADDRESS)
        return words;
    JSON_EACH(row, finding->values) {
        DEFER(json_unref) json_t *front = words;
        if (front == NULL) return NULL;
        words = json_sprintf("%s%s：%s。", json_string_value(front),
                             json_member_str(json_object_get(row, "source"), "system"),
                             json_member_str(row, "value"));
    }
    return words;
}

static json_t *says_of_finding(const struct suit_finding *finding)
{
    DEFER(json_unref) json_t *addresses = addresses_of_finding(finding);
    if (addresses == NULL) return NULL;
    const char *effect = finding->effect;
    const char *remedy = finding->decision != NULL ? "" : finding->remedy;
    return json_sprintf("%s%s%s%s%s", json_string_value(addresses), effect,
                        effect[0] == 0 ? "" : "。", remedy, remedy[0] == 0 ? "" : "。");
}

/* Nothing is stored under it: it keeps a form open while the page loads again. */
static json_t *key_of_row(const struct suit_finding *finding, bool is_todays)
{
    return json_sprintf("%s/%s/%s/%s", is_todays ? "today" : "draft",
                        finding_row(finding->id)->code, finding->place, finding->reason);
}

/* Empty for other findings, and if the loan cannot be counted; the finding's own remedy holds then.
 */
static struct delivered_call call_behind_finding(const struct now          *n,
                                                 const struct suit_finding *finding)
{
    const struct loan_facts *f = &n->v->facts;
    struct delivered_call    call = {0};
    if (finding->id != FINDING_LOAN_NOT_DUE ||
        delivered_call_find(f, suit_settings_terms(n->l->settings, f),
                            date_in_beijing(n->call->now), &call) != GZ_OK)
        return (struct delivered_call){0};
    return call;
}

/* The answer that gave a finding's decision, if it has one. Only its reason is known if the
 * decision came with a draft. */
static struct demand_answer answer_behind(const struct now *n, const struct suit_findings *findings,
                                          const struct suit_finding *finding)
{
    const char *decision = finding->decision;
    if (decision == NULL) return (struct demand_answer){0};
    const struct demand_answer given = finding_demand_answer(&n->demands, findings, finding->id);
    if (given.why != NULL && strcmp(given.why, decision) == 0) return given;
    return (struct demand_answer){.is_given = true, .why = decision};
}

/* Of the draft in hand, or of today's screening. Only the latter's hold up a new draft: whether new
 * evidence does shows when it is linked. */
static void add_finding(struct now *n, const json_t *suit, const struct suit_findings *findings,
                        const struct suit_finding *f)
{
    const char *decision = f->decision;
    const bool  is_todays = findings == &n->today.findings;
    const bool  is_stop = f->level == FINDING_STOP;
    const bool  has_reason = decision != NULL || f->can_decide;
    if (has_reason && f != suit_findings_find(findings, f->id)) return;
    DEFER(json_unref)
    json_t             *key = has_reason ? finding_demand_key(f->id) : key_of_row(f, is_todays);
    struct demand_place p = place_of(n, suit, json_string_value(key));
    json_t             *acts = json_array();
    p.finding = f;
    p.records = f->records;
    const struct delivered_call call = call_behind_finding(n, f);
    if (decision == NULL && !call.is_waiting)
        (void)demand_acts_add(&p, finding_row(f->id)->ways, acts);
    if (has_reason && is_todays) demand_acts_explain(p.key, "复核人", decision, acts);
    const struct demand_answer given = answer_behind(n, findings, f);
    n->open_n += is_stop && is_todays;
    json_array_append_new(
        n->list, JSON_OBJECT_OF(PUT("key", json_incref(key)), PUT("from", "screening"),
                                PUT("code", finding_row(f->id)->code),
                                PUT("words", has_reason ? finding_demand_words(findings, f->id)
                                                        : words_of_finding(suit, f)),
                                PUT("says", call.says != NULL ? call.says : says_of_finding(f)),
                                PUT("grade", is_stop || decision != NULL ? "stop" : "notice"),
                                PUT("acts", acts_for_him(n, acts)),
                                PUT_IF_ANY("answer", answer_json(&given))));
}

static void add_findings(struct now *n, enum finding_level level)
{
    POOL_EACH(f, n->today.findings)
        if (n->wants_draft && (f->decision != NULL ? FINDING_STOP : f->level) == level &&
            f->id != FINDING_SCREEN_UNPUBLISHED)
            add_finding(n, n->today.suit, &n->today.findings, f);
    POOL_EACH(f, n->v->check.findings) {
        const struct finding_row *row = finding_row(f->id);
        const bool is_of_evidence = row->group == GROUP_PROOF || row->source == FINDING_FROM_DRAFT;
        if (n->v->s.id != 0 && f->level == level && (!n->wants_draft || is_of_evidence))
            add_finding(n, n->v->suit, &n->v->check.findings, f);
    }
}

/* Money that belongs to another loan is no reason for a new draft. */
static void add_new_records(struct now *n)
{
    if (json_array_size(n->changes) == 0 || !is_in_hand(n)) return;
    DEFER(json_unref) json_t *ids = json_array();
    JSON_EACH(record, n->v->check.changes.records)
        if (json_member_is(record, "kind", "loan.repayment") ||
            json_member_is(record, "kind", "loan.repayment_plan"))
            json_array_append(ids, json_object_get(record, "id"));
    if (json_array_size(ids) == 0) return;
    struct demand_place p = place_of(n, NULL, "changes");
    json_t             *acts = json_array();
    p.records = ids;
    (void)demand_acts_add(&p, "record", acts);
    json_array_append_new(
        n->list, json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:o}", "key", p.key, "from", "changes",
                           "code", "paid", "words", "起草后新增还款记录", "says",
                           "不属于该笔贷款的，请更正该记录。", "grade", "notice", "acts", acts));
}

static enum gz_err list_demands(struct now *n)
{
    n->list = json_array();
    if (!is_in_hand(n)) return GZ_OK;
    if (n->wants_draft || n->v->check.findings.n + n->demands.asked.n > 0) {
        const enum gz_err e = next_draft_open(n->l, n->v->facts.matter, &n->v->loaded,
                                              date_in_beijing(n->call->now), &n->mended);
        if (e == GZ_MEMORY || e == GZ_IO) return e;
        n->has_mended = e == GZ_OK;
    }
    POOL_EACH(asked, n->demands.asked) add_asked(n, asked);
    add_findings(n, FINDING_STOP);
    add_new_records(n);
    add_findings(n, FINDING_NOTICE);
    return GZ_OK;
}

static json_t *fixed_json(const struct now *n)
{
    const struct suit_findings *findings =
        n->wants_draft ? &n->today.findings : &n->v->check.findings;
    json_t *list = json_array();
    POOL_EACH(f, *findings) {
        const struct suit_finding *first = findings->all;
        if (!is_in_hand(n) || f->level != FINDING_FIXED) continue;
        while (first->level != FINDING_FIXED || strcmp(first->reason, f->reason) != 0) first++;
        if (first == f) json_array_append_new(list, json_string(f->reason));
    }
    return list;
}

/* --- title and acts --------------------------------------------------------------------------- */

static size_t count_asked(const struct now *n, enum demand_source from)
{
    size_t count = 0;
    POOL_EACH(asked, n->demands.asked) count += asked->from == from;
    return count;
}

static json_t *title_of_asked(const struct now *n)
{
    const bool   is_returned = n->v->s.state == SUIT_RETURNED;
    const bool   is_taken = n->v->at.progress.stage == STAGE_SUPPLEMENT;
    const size_t asked = count_asked(n, is_returned ? DEMAND_FROM_REVIEWER
                                        : is_taken  ? DEMAND_FROM_COURT
                                                    : DEMAND_FROM_INTAKE);
    const size_t open = suit_demands_open(&n->demands);
    const char  *front = is_returned ? "复核人已退回，须修改"
                         : is_taken  ? "法院要求补正"
                                     : "法院未收件，须修改";
    if (asked == 0) return json_string(is_taken ? "法院要求补正" : "法院未收件");
    if (open == 0) return json_sprintf("%s %zu 项，已全部答复", front, asked);
    return open >= asked ? json_sprintf("%s %zu 项", front, asked)
                         : json_sprintf("%s %zu 项，已答复 %zu 项", front, asked, asked - open);
}

static json_t *title_of(const struct now *n)
{
    const struct suit       *s = &n->v->s;
    const unsigned long long version = s->version;
    const size_t             stops = count_stops(&n->v->check.findings);
    if (s->state == SUIT_DROPPED)
        return json_string(n->v->at.status->stored != NULL ? "本案已结束" : "本案已放弃起诉");
    if (n->is_settled) return json_string("起草后记录有变更，已无逾期未还款项");
    if (n->is_at_court) return json_string("提交法院后记录有变更");
    if (s->id == 0)
        return n->open_n > 0 ? json_sprintf("起草前有 %zu 处待处理", n->open_n)
                             : json_string("可以起草，起草后由另一人复核");
    if (s->state == SUIT_RETURNED || (s->state == SUIT_APPROVED && n->is_waiting))
        return title_of_asked(n);
    if (n->is_outdated) return json_sprintf("第 %llu 版起草后记录有变更，须重新起草", version);
    if (stops > 0) return json_sprintf("第 %llu 版有 %zu 处待处理", version, stops);
    if (n->wants_draft) return json_sprintf("第 %llu 版起草后答复有变更，须重新提交复核", version);
    if (s->state == SUIT_DRAFTED)
        return json_sprintf(
            n->v->may.approve.is_given ? "第 %llu 版待您复核" : "第 %llu 版待另一人复核", version);
    return json_string(n->v->at.is_filed ? "修改后的材料已复核，可以提交补正"
                                         : "复核已通过，可以提交法院");
}

static const char *says_without_task(const struct now *n)
{
    const enum motion_state *state = n->v->at.motions.state;
    if (motion_state_is_at_court(state[MOTION_AMENDMENT]) ||
        motion_state_is_at_court(state[MOTION_EVIDENCE]))
        return "以下为与最初起诉材料的对比。已提交法院的申请和补充证据见“案件进展”。";
    return "起诉材料仍为原内容。如需告知法院，请起草申请书或补充证据清单。";
}

static const char *says_of(const struct now *n)
{
    const struct suit *s = &n->v->s;
    if (s->state == SUIT_DROPPED) return s->note;
    if (n->is_at_court)
        return n->v->task.from != 0 ? change_remedy(n->v->task.reasons) : says_without_task(n);
    if (n->is_settled)
        return n->v->at.is_filed ? "不能继续起诉：请复核人撤诉。" : "不能继续起诉：请放弃起诉。";
    if (n->wants_draft && !n->v->may.draft.is_given) return "由经办人处理后重新提交复核。";
    if (s->state == SUIT_RETURNED) return "请逐项修改或说明理由，再提交复核。";
    if (n->wants_draft && n->is_waiting)
        return n->v->at.progress.stage == STAGE_SUPPLEMENT
                   ? "请逐项修改或说明理由；经另一人复核后，连同补正说明一次提交。"
                   : "请逐项修改，经另一人复核后再提交。";
    if (n->is_outdated) return "重新起草前，不能复核或提交。";
    if (n->wants_draft) return "";
    if (s->state == SUIT_DRAFTED)
        return n->v->may.approve.is_given ? "查看文书后方可批准。" : n->v->may.approve.why_not;
    return n->v->may.file.why_not;
}

static void add_draft_act(const struct now *n, json_t *acts)
{
    const struct suit *s = &n->v->s;
    const bool         is_asked = s->state == SUIT_RETURNED || n->is_waiting;
    if (!n->wants_draft && count_stops(&n->today.findings) > 0) return;
    DEFER(json_unref)
    json_t *not_yet = n->open_n == 0 ? NULL : json_sprintf("尚有 %zu 项未处理", n->open_n);
    const struct page_act a = {.key = "draft",
                               .with = json_pack("{s:O}", "decisions", n->decisions),
                               .name = s->id == 0                   ? "起草诉讼"
                                       : n->wants_draft && is_asked ? "提交复核"
                                                                    : "重新起草",
                               .not_yet = json_string_value(not_yet),
                               .is_main = n->wants_draft};
    json_array_append_new(acts, page_act_json(&a));
}

static void add_review_acts(const struct now *n, json_t *acts)
{
    static const struct form_field lines[] = {
        {"reason", "修改意见", TYPED_LONG, .hint = "每行一项，起草人逐项答复。最多 166 个字。"},
        {0}};
    DEFER(json_unref) json_t *to = json_sprintf("/review?suit=%s", n->v->s.reference);
    const struct page_act     review = {
            .key = "review", .name = "前往复核", .to = json_string_value(to), .is_main = true};
    const struct page_act back = {.key = "return", .name = "退回起草人", .fields = lines};
    if (!n->wants_draft) json_array_append_new(acts, page_act_json(&review));
    json_array_append_new(acts, page_act_json(&back));
}

static void add_filing_acts(const struct now *n, json_t *acts)
{
    const bool            is_supplement = n->v->at.progress.stage == STAGE_SUPPLEMENT;
    const struct page_act file = {
        .key = "file", .name = is_supplement ? "提交补正材料" : "提交法院", .is_main = true};
    json_array_append_new(acts, page_act_json(&file));
    if (!is_supplement)
        json_array_append_new(
            acts, page_act_json(&(struct page_act){.key = "check", .name = "立案预检"}));
}

static void add_motion_act(const struct now *n, enum motion_kind kind, json_t *acts)
{
    const enum motion_state state = motion_progress_in_hand(&n->v->at.motions, kind);
    const char             *title = motion_kind_title(kind), *reference = n->v->s.reference;
    DEFER(json_unref)
    json_t *name = state == 0 ? json_sprintf("起草%s", title)
                              : json_sprintf("查看%s（%s）", title, motion_state_label(state));
    DEFER(json_unref)
    json_t *to = state == 0 ? json_sprintf("/suits/%s?motion=%s", reference, motion_kind_code(kind))
                            : json_sprintf("/suits/%s?view=course", reference);
    const struct page_act a = {.key = motion_kind_code(kind),
                               .name = json_string_value(name),
                               .to = json_string_value(to),
                               .is_main = json_array_size(acts) == 0};
    json_array_append_new(acts, page_act_json(&a));
}

/* The buyer applies to take the bank's place, so the bank drafts no motion. It records how the
 * court was told on the board of filings. */
static void add_substitution_act(const struct now *n, json_t *acts)
{
    DEFER(json_unref) json_t *to = json_sprintf("/filings?case=%s", n->v->s.reference);
    const struct page_act     a = {
            .key = "substitute", .name = "变更当事人", .to = json_string_value(to), .is_main = true};
    json_array_append_new(acts, page_act_json(&a));
}

/* The court is told by a motion; why it need not be told is said on the board of filings. What
 * people have mended makes no task, and is offered until the court has a motion of its kind. */
static void add_motion_acts(const struct now *n, json_t *acts)
{
    bool is_wanted[MOTION_KINDS] = {0};
    JSON_EACH(change, n->changes) {
        const enum motion_kind kind =
            json_member_is(change, "topic", "evidence") ? MOTION_EVIDENCE : MOTION_AMENDMENT;
        is_wanted[kind] = !n->is_settled && !motion_state_is_at_court(n->v->at.motions.state[kind]);
    }
    if (n->v->task.from != 0)
        is_wanted[n->is_settled ? MOTION_WITHDRAWAL : MOTION_AMENDMENT] = true;
    if (!n->is_settled && n->v->task.from != 0 && (n->v->task.reasons & CHANGE_SOLD) != 0)
        add_substitution_act(n, acts);
    for (enum motion_kind kind = 0; kind < MOTION_KINDS; kind++)
        if (is_wanted[kind]) add_motion_act(n, kind, acts);
}

static json_t *acts_of(const struct now *n)
{
    const struct suit *s = &n->v->s;
    json_t            *acts = json_array();
    if (s->state == SUIT_DRAFTED && n->v->may.approve.is_given) add_review_acts(n, acts);
    if (is_in_hand(n) && !n->wants_draft && n->v->may.file.is_given) add_filing_acts(n, acts);
    if (is_in_hand(n) && !n->is_settled && n->v->may.draft.is_given) add_draft_act(n, acts);
    if (is_in_hand(n) && s->id != 0 && n->v->may.drop.is_given &&
        n->v->at.progress.stage != STAGE_SUPPLEMENT)
        demand_acts_drop(n->is_settled, acts);
    if (n->is_at_court && account_may(&n->call->who, ACT_SUIT_DRAFT)) add_motion_acts(n, acts);
    const bool is_dropped = s->state == SUIT_DROPPED;
    DEFER(json_unref)
    json_t               *to = is_dropped ? json_sprintf("/suits/%s", n->v->facts.matter)
                                          : json_sprintf("/filings?case=%s", s->reference);
    const struct page_act on = {.key = "on",
                                .name = is_dropped ? "查看该笔贷款现状" : "查看法院办理情况",
                                .to = json_string_value(to),
                                .is_main = n->is_at_court && json_array_size(acts) == 0};
    if (is_dropped || n->v->at.is_filed) json_array_append_new(acts, page_act_json(&on));
    return acts;
}

/* A person has said that the loan goes another way. */
static json_t *ended_json(const struct now *n, const struct demand_answer *end)
{
    const struct demand_place p = place_of(n, NULL, DEMAND_END);
    json_t                   *acts = json_array();
    if (may_mend(n)) (void)demand_acts_add(&p, finding_row(FINDING_SCREEN_ENDED)->ways, acts);
    return json_pack(
        "{s:o, s:o, s:[], s:[], s:[], s:o}", "title",
        json_sprintf("该笔贷款不在本系统起诉：%s", end->did == NULL ? "" : end->did), "says",
        json_sprintf("%s（%s）", end->why == NULL ? "" : end->why, end->by == NULL ? "" : end->by),
        "demands", "changes", "fixed", "acts", acts);
}

/* The section of last days follows such a suit from there on. */
static bool is_handed_in_at_counter(const struct now *n)
{
    DEFER(buf_fini) struct buf why = {0};
    return n->v->s.state == SUIT_APPROVED && !n->is_at_court &&
           suit_progress_check_unfiled(n->l, &n->v->loaded, &why) == GZ_CONFLICT;
}

enum gz_err suit_now_set(const struct litigation *l, const struct page_call *call,
                         struct suit_view *v, json_t *page)
{
    DEFER(now_fini) struct now n = {.l = l, .call = call, .v = v};
    TRY(now_read(&n));
    const bool is_at_counter = is_handed_in_at_counter(&n);
    if (is_at_counter) json_object_set_new(page, "is_at_counter", json_true());
    if ((n.is_at_court || is_at_counter) && !n.is_outdated) return GZ_OK;
    const struct demand_answer end = suit_demands_answer(&n.demands, DEMAND_END);
    if (is_in_hand(&n) && end.is_given) return json_put(page, "now", ended_json(&n, &end));
    TRY(list_demands(&n));
    const struct date due = n.is_at_court ? v->task.due : v->at.status->supplement.due_by;
    json_t *now = json_pack("{s:o, s:s, s:o*, s:O, s:O, s:o, s:o}", "title", title_of(&n), "says",
                            says_of(&n), "due", json_of_date_if_any(due), "demands", n.list,
                            "changes", n.changes, "fixed", fixed_json(&n), "acts", acts_of(&n));
    if (v->s.state == SUIT_APPROVED && is_in_hand(&n) && !n.is_outdated &&
        (!n.wants_draft || court_status_asks_only_seal(v->at.status)))
        json_object_set_new(now, "may_seal", json_true());
    if (n.today.facts.rows.unpublished > 0) json_object_set_new(now, "is_unsigned", json_true());
    return json_put(page, "now", now);
}

/* --- answering -------------------------------------------------------------------------------- */

/* What the page has sent, and the answer that is stored for it. */
struct answering {
    struct page_call *call;
    const char       *act, *key;
    json_t           *answer;
};

static const struct demand *find_asked(const struct now *n, const char *key)
{
    POOL_EACH(asked, n->demands.asked)
        if (strcmp(asked->key, key) == 0) return asked;
    return NULL;
}

/* The words of a finding that a person may decide. A new reference; NULL: there is none. */
static json_t *find_decidable(const struct now *n, const char *key)
{
    POOL_EACH(f, n->today.findings) {
        DEFER(json_unref) json_t *own = finding_demand_key(f->id);
        if (own != NULL && strcmp(json_string_value(own), key) == 0 && f->can_decide)
            return finding_demand_words(&n->today.findings, f->id);
    }
    return NULL;
}

static enum gz_err set_reason(const struct answering *a, size_t max)
{
    json_t      *why = demand_line(json_member_bytes(a->call->body, "why"));
    const size_t n = json_string_length(why);
    json_object_set_new(a->answer, "why", why);
    if (n > 0 && n <= max) return GZ_OK;
    return refusef(&a->call->why, GZ_MALFORMED, "请填写理由，最多 %zu 个字", max / 3);
}

static enum gz_err set_done(const struct answering *a)
{
    const struct bytes way = json_member_bytes(a->call->body, "way");
    const char        *did = demand_way_done(way);
    const bool         is_end = strcmp(a->key, DEMAND_END) == 0;
    if (did == NULL || is_end != bytes_starts(way, BYTES_LIT("end:")))
        return refuse(&a->call->why, GZ_MALFORMED, "不支持该处理方式：请刷新页面");
    TRY(json_put(a->answer, "way", json_of_bytes(way)));
    return json_put(a->answer, "did", json_string(did));
}

static enum gz_err set_amended(const struct now *n, const struct answering *a,
                               const struct demand *asked)
{
    json_t *amended = n->v->check.changes.amended;
    if (amended == NULL)
        return refuse(
            &a->call->why, GZ_CONFLICT,
            "本版本之后尚无新的修改（还款等新增记录不计）：请先修改，或点击“不修改，说明理由”");
    DEFER(json_unref) json_t *left = suit_demands_unnamed(&n->demands, &n->v->s, amended);
    return json_put(a->answer, "changes", demand_changes_meant(asked->words, left, amended));
}

static enum gz_err answer_asked(const struct now *n, const struct answering *a,
                                const struct demand *asked)
{
    json_object_set_new(a->answer, "words", json_string(asked->words));
    if (strcmp(a->act, "explain") == 0) return set_reason(a, REASON_MAX);
    if (strcmp(a->act, "again") == 0 && asked->from == DEMAND_FROM_COURT) return set_done(a);
    if (strcmp(a->act, "mended") != 0)
        return refuse(&a->call->why, GZ_MALFORMED, "本项不支持该答复方式：请刷新页面");
    return set_amended(n, a, asked);
}

static enum gz_err make_answer(const struct now *n, struct answering *a)
{
    const bool is_end = strcmp(a->act, "end") == 0 && n->v->s.id == 0;
    if (is_end) a->key = DEMAND_END;
    TRY(json_put(a->answer, "key", json_string(a->key)));
    if (is_end) {
        json_object_set_new(a->answer, "words", json_string(""));
        TRY(set_done(a));
        return set_reason(a, REASON_MAX);
    }
    if (strcmp(a->act, "undo") == 0 && suit_demands_answer(&n->demands, a->key).is_given)
        return GZ_OK;
    const struct demand *asked = find_asked(n, a->key);
    if (asked != NULL) return answer_asked(n, a, asked);
    if (strcmp(a->act, "explain") != 0 ||
        json_object_set_new(a->answer, "words", find_decidable(n, a->key)) != 0)
        return refuse(&a->call->why, GZ_CONFLICT, "本项已不存在，或不支持该答复方式：请刷新页面");
    return set_reason(a, DECISION_MAX);
}

enum gz_err suit_now_answer(const struct litigation *l, struct page_call *call, struct suit_view *v)
{
    DEFER(now_fini) struct now n = {.l = l, .call = call, .v = v};
    DEFER(json_unref)
    json_t          *answer = json_object();
    struct answering a = {call, json_member_str(call->body, "act"),
                          json_member_str(call->body, "demand"), answer};
    TRY(now_read(&n));
    TRY(make_answer(&n, &a));
    return demand_answer_give(l, &call->who, v->facts.matter_id, answer, call->now);
}

enum gz_err suit_now_check_draft(const struct litigation *l, struct page_call *call,
                                 struct suit_view *v)
{
    DEFER(suit_demands_fini) struct suit_demands d = {0};
    if (strcmp(json_member_str(call->body, "act"), "draft") != 0) return GZ_OK;
    if (v->s.id == 0 || v->s.state == SUIT_DRAFTED || v->check.changes.rows != NULL ||
        json_object_size(json_object_get(call->body, "answers")) > 0)
        return GZ_OK;
    TRY(suit_demands_read(l, v->facts.matter_id, &v->loaded, &d));
    if (suit_demands_open(&d) == 0) return GZ_OK;
    return refusef(&call->why, GZ_CONFLICT,
                   "尚有 %zu 项未答复，新版本将与原版本相同：请逐项修改，或点击“不修改，说明理由”",
                   suit_demands_open(&d));
}
