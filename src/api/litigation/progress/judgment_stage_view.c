/* Builds the stage 判决 (judgment): the claimed and awarded amounts side by side, and the actions
 * that enter the judgment's operative part. */
#include <string.h>

#include "api/litigation/progress/deduction_view.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/suit/decision_dates_action.h"
#include "app/interest_period_words.h"
#include "app/litigation/judged/open_priorities.h"
#include "app/litigation/judged/uncompared_award.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/paper_doubts.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/judged/correction_entry.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "app/litigation/judged/officer_form.h"
#include "app/litigation/judged/refused_money.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "litigation/judged/appeal_paper.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/litigation/court_document.h"

/* Returns the table that compares the claimed amounts with the awarded ones. `part` is what the
 * judgment orders, or NULL if that is not yet known. */
static json_t *claimed_vs_awarded_json(const struct judgment_debt_summary *debt,
                                       const struct operative_part        *part)
{
    const bool                is_entered = part != NULL && !part->is_stand_in;
    const struct awarded_sums a = debt->claim.sums,
                              g = is_entered ? part->sums : (struct awarded_sums){0};
    const struct {
        const char *label;
        int64_t     asked, given;
        /* True for the court fee. A lower award is no loss to the bank here, because the court
         * usually refunds the difference. */
        bool        is_fee;
    } lines[] = {{"本金", a.principal, g.principal, false},
                 {"利息、罚息、复利", a.interest + a.penalty + a.compound,
                  g.interest + g.penalty + g.compound, false},
                 {"违约金", a.damages, g.damages, false},
                 {"律师费等费用", a.costs, g.costs, false},
                 {"合计", debt->claim.total, awarded_sums_total(g), false},
                 {"诉讼费", a.fee, g.fee, true}};
    DEFER(pool_fini) struct memory_pool pool = {0};
    const bool is_refused = is_entered && refused_money_find(debt, part, &pool).amount > 0;
    json_t    *rows = json_array();
    for (size_t i = 0; i < COUNT_OF(lines); i++) {
        const bool is_below = is_entered && lines[i].given < lines[i].asked;
        const bool is_less = is_below && is_refused && !lines[i].is_fee;
        if (lines[i].asked + lines[i].given <= 0) continue;
        json_array_append_new(
            rows, JSON_OBJECT_OF(
                      PUT("what", lines[i].label),
                      PUT_IF(!debt->claim.lacks_complaint, "asked", money_of_fen(lines[i].asked)),
                      PUT_IF(is_entered, "given", money_of_fen(lines[i].given)),
                      PUT_IF(is_below && lines[i].is_fee, "note",
                             "仅计被告直接付给本行的部分，不含法院退费"),
                      PUT("is_less", is_less)));
    }
    return rows;
}

static void add_rows_for_liable_parties(const struct decided_suit_context *s,
                                        const struct operative_part       *part,
                                        struct post_judgment_stage        *stage)
{
    POOL_EACH(as, part->liable) {
        DEFER(json_unref) json_t *max = sentence_with_yuan_json(
            as->is_principal_limit ? "，本金最高 " : "，最高 ", as->limit, "");
        json_t *fact = json_pack(
            "{s:s, s:s+, s:b}", "name", loan_history_party_by_key(s->history, as->key)->label,
            "says", liability_labels[as->liability], as->limit > 0 ? json_string_value(max) : "",
            "is_less", court_reduced_party_liability(&s->debt->claim, as));
        json_array_append_new(stage->facts, fact);
    }
    if (part->is_limit_shared)
        post_judgment_stage_add_labelled_row(stage, "相同的最高额",
                                             json_string(limit_use_labels[true]));
    if (part->is_fee_on_debtors_only)
        post_judgment_stage_add_labelled_row(stage, "诉讼费的负担人",
                                             json_string(fee_bearer_labels[true]));
}

static void add_rows_for_collateral(const struct filed_claim    *claim,
                                    const struct operative_part *part,
                                    struct post_judgment_stage  *stage)
{
    POOL_EACH(one, part->priorities)
        if (one->item >= 1 && (size_t)one->item <= claim->collateral.n)
            json_array_append_new(stage->facts,
                                  json_pack("{s:s, s:s++, s:b}", "name", "优先受偿", "says",
                                            claim->collateral.all[one->item - 1], "：",
                                            priority_labels[one->is_granted], "is_less",
                                            !one->is_granted));
    for (size_t i = 0; i < claim->collateral.n; i++)
        if (open_priorities_include(claim, part, (int)i + 1))
            post_judgment_stage_add_labelled_row(
                stage, "优先受偿",
                json_sprintf("%s：%s", claim->collateral.all[i],
                             part->document_kind == DECIDED_BY_SETTLEMENT
                                 ? "调解书未写明或未登记，不等于放弃"
                                 : "未登记，请对照文书更正判项"));
    if (part->is_collateral_first)
        json_array_append_new(stage->facts,
                              json_pack("{s:s, s:s, s:b}", "name", "实现担保的顺序", "says",
                                        recourse_labels[true], "is_less", true));
}

static void add_fee_row(const char *label, int64_t fee, const char *note,
                        struct post_judgment_stage *stage)
{
    if (fee > 0)
        post_judgment_stage_add_labelled_row(stage, label, sentence_with_yuan_json("", fee, note));
}

static enum gz_err describe_continuing_interest(const struct operative_part *part, struct buf *out)
{
    const enum continuing_interest_rate_kind rule = interest_periods_rule(part->periods);
    const int32_t first = part->counted_until == 0 ? 0 : part->counted_until + 1;
    if (first != 0) TRY(append_prefixed_date("计至", part->counted_until, "，此后", out));
    if (rule == CONTINUING_NONE || (first != 0 && rule != CONTINUING_AT_NAMED_RATE))
        TRY(buf_add_str(out, later_interest_labels[rule]));
    else TRY(interest_period_words_add_all(part, first, out));
    if (part->interest_end == UNTIL_PAID) return GZ_OK;
    TRY(buf_add_str(out, "，计至"));
    return describe_interest_end_date(part, out);
}

static void add_rows_for_awarded_interest(const struct judgment_debt_summary *debt,
                                          const struct operative_part        *part,
                                          struct post_judgment_stage         *stage)
{
    DEFER(buf_fini) struct buf          description = {0};
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct filed_claim            asked = refused_money_find(debt, part, &pool).claim;
    if (describe_continuing_interest(part, &description) == GZ_OK)
        json_array_append_new(
            stage->facts, JSON_OBJECT_OF(PUT("name", "利息"), PUT("says", buf_bytes(&description)),
                                         PUT_IF(court_awarded_less_future_interest(&asked, part),
                                                "is_less", json_true())));
    if (part->payment_order != PAYMENT_ORDER_UNSTATED)
        post_judgment_stage_add_labelled_row(
            stage, "抵充顺序", json_string(payment_order_labels[part->payment_order]));
}

/* Adds a line for each instalment that the judgment orders. A line also says whether the instalment
 * is paid, but only once staff have entered or accepted the judgment's terms. */
static void add_rows_for_ordered_instalments(const struct decided_suit_context *s,
                                             const struct operative_part       *part,
                                             struct post_judgment_stage        *stage)
{
    static const char *const states[] = {[INSTALMENT_OPEN] = "",
                                         [INSTALMENT_PAID] = "，已付",
                                         [INSTALMENT_PAID_LATE] = "，逾期后已付",
                                         [INSTALMENT_OVERDUE] = "，逾期未付清"};
    struct instalment_status each[OWED_INSTALMENTS_MAX] = {0};
    if (part == s->debt->operative_part && part->instalments.n > 0)
        (void)judgment_instalment_status(s->history, &s->debt->suit->judged, each);
    for (size_t i = 0; i < part->instalments.n && i < COUNT_OF(each); i++) {
        const struct dated_sum    due = part->instalments.all[i];
        DEFER(json_unref) json_t *name = json_sprintf("第 %zu 期", i + 1);
        DEFER(json_unref) json_t *sum =
            sentence_with_yuan_json("前支付 ", due.amount, states[each[i].state]);
        post_judgment_stage_add_labelled_row(
            stage, json_string_value(name),
            sentence_with_date_json("", date_of_days(due.day), json_string_value(sum)));
    }
}

static void add_rows_for_operative_part(const struct decided_suit_context *s,
                                        const struct operative_part       *part,
                                        struct post_judgment_stage        *stage)
{
    const char *const texts[][2] = {{"任一期未付", on_default_labels[part->on_default]},
                                    {"加倍利息", delay_labels[part->delay]},
                                    {"逾期利率", part->late_rate},
                                    {"其他判项", part->other},
                                    {"另有判项", part->further_orders},
                                    {"裁判理由", part->grounds}};
    add_rows_for_awarded_interest(s->debt, part, stage);
    const struct judged_sums judged = filed_claim_judged_sums(&s->debt->claim, part);
    add_fee_row("按合同计算的利息",
                judged.has_interest_of_claim ? awarded_sums_interest(judged.sums) : 0,
                "，为本行起诉时所算，文书未确定金额", stage);
    add_rows_for_liable_parties(s, part, stage);
    add_rows_for_collateral(&s->debt->claim, part, stage);
    add_fee_row("保全费", part->preservation_fee, "，已计入诉讼费", stage);
    add_fee_row("公告费", part->publication_fee, "，已计入诉讼费", stage);
    if (part->document_kind == DECIDED_BY_JUDGMENT)
        add_fee_row("本行负担的诉讼费", part->own_fee, "", stage);
    add_rows_for_ordered_instalments(s, part, stage);
    if (part->late_sum >= 0)
        post_judgment_stage_add_labelled_row(stage, "逾期违约金",
                                             sentence_with_yuan_json("", part->late_sum, ""));
    if (part->late_from != 0)
        post_judgment_stage_add_labelled_row(
            stage, "逾期利息起算日",
            sentence_with_date_json("", date_of_days(part->late_from), ""));
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        post_judgment_stage_add_labelled_row(stage, texts[i][0],
                                             json_of_bytes_unless_empty(bytes_str(texts[i][1])));
}

static json_t *judgment_history_row_json(const struct post_judgment_context     *o,
                                         enum deciding_court_instance            instance,
                                         const struct judgment_entry_authorship *s)
{
    char    text[TIME_TEXT_SIZE];
    json_t *minute =
        json_stringn(time_encode(s->at, BEIJING_MINUTES, text), strlen("2026-03-01T09:00"));
    return JSON_OBJECT_OF(
        PUT("at", minute),
        PUT("what", json_sprintf("%s%s", court_instance_labels[instance], s->title)),
        PUT("by", post_judgment_staff_name_json(o, s->account)),
        PUT_IF(s->reason[0] != 0, "says", s->reason));
}

/* Adds the history of who entered, corrected or revoked the operative part, newest first. */
static void add_edit_history_of_operative_part(const struct post_judgment_context *o,
                                               struct post_judgment_stage         *stage)
{
    json_t *story = json_array();
    POOL_EACH(e, o->suit.debt->suit->entries) {
        if (e->kind != ENTRY_IS_OPERATIVE_PART) continue;
        json_array_insert_new(story, 0, judgment_history_row_json(o, e->instance, &e->entered));
        if (e->is_revoked)
            json_array_insert_new(story, 0, judgment_history_row_json(o, e->instance, &e->revoked));
    }
    json_object_set_new(stage->json, "story", story);
}

/* The button has no fields, because the page opens the form by a request of its own. */
static void add_button_to_enter_operative_part(const struct post_judgment_context *o,
                                               enum decision_document_kind         document_kind,
                                               bool is_main, struct post_judgment_stage *stage)
{
    const struct judgment_entry *old = judgment_part_to_correct(o->suit.history, o->suit.reference);
    const struct suit_in_history *suit = o->suit.debt->suit;
    const bool                    is_agreed = document_kind == DECIDED_BY_SETTLEMENT;
    struct ui_action_button       act = {.key = is_agreed ? "settlement" : "judgment",
                                         .name = is_agreed ? "登记调解书" : "登记判项",
                                         .says = "请对照文书主文逐项核对，不一致的请修改。欠款、"
                                                 "执行申请书和对方所见金额均据此计算。",
                                         .is_primary = is_main};
    DEFER(buf_fini) struct buf    rulings = {0}, papers = {0};
    if (old != NULL) act.name = "更正登记";
    /* The court's data cover only the rulings that the judge had. */
    if (court_operative_part_to_prefill(suit) == NULL && suit->course.corrections.n > 0 &&
        later_papers_add_names(suit, &rulings) == GZ_OK) {
        if (old != NULL && debt_stop_has_cause(suit, STOP_CORRECTION)) act.name = "按补正裁定核对";
        act.says =
            "请对照文书和补正裁定，按补正后的内容登记。欠款、执行申请书和对方所见金额均据此计算。";
    }
    if (court_operative_part_to_prefill(suit) != NULL) {
        act.name = "采用法院判项";
        act.says = "以下内容来自法院确认的判项。请对照文书核对，不一致的以文书为准并修改。";
    }
    /* A list that is cut short by a failure gets the confirmation refused. */
    (void)officer_form_add_paper_names(&o->suit, o->who->name, &papers);
    act.extra_body_fields = JSON_OBJECT_OF(PUT_IF(old != NULL, "replaces", old->record),
                                           PUT("papers", buf_bytes(&papers)),
                                           PUT("operative", court_operative_part_digest(suit)),
                                           PUT_IF(rulings.n > 0, "rulings", buf_bytes(&rulings)));
    post_judgment_add_action_button(o, stage->actions, act, NULL);
}

static void offer_judgment_entry_actions(const struct post_judgment_context *o,
                                         struct post_judgment_stage         *stage)
{
    static const struct ui_action_button upheld = {
        .key = "upheld", .name = "维持原判", .says = "二审未改判：按一审登记的判项计算。"};
    const struct suit_decision_summary j =
        suit_summarise_decision(o->suit.history, o->suit.reference);
    const bool is_agreed = j.document_kind == DECIDED_BY_SETTLEMENT;
    if (!is_agreed) add_button_to_enter_operative_part(o, DECIDED_BY_JUDGMENT, true, stage);
    if (may_enter_judgment_upheld_on_appeal(&o->suit))
        post_judgment_add_action_button(o, stage->actions, upheld, NULL);
    if (is_agreed || j.document_kind == DECIDED_BY_UNKNOWN || j.appeal_result == RESULT_UNKNOWN ||
        j.appeal_result == RESULT_DATA)
        add_button_to_enter_operative_part(o, DECIDED_BY_SETTLEMENT, is_agreed, stage);
}

static bool is_uncompared_judgment(const struct judgment_debt_summary *debt)
{
    return debt->decision_kind != DECIDED_BY_SETTLEMENT && !debt->claim.lacks_complaint &&
           uncompared_award_exists(&debt->claim, debt->operative_part);
}

static bool is_granted_in_full(const struct judgment_debt_summary *debt)
{
    if (is_uncompared_judgment(debt)) return false;
    /* Only the court's data say whether a claim in the officer's own words was dismissed. */
    if (debt->claim.has_own_claims && court_operative_part_if_ready(debt->suit) == NULL)
        return false;
    return debt->decision_kind != DECIDED_BY_SETTLEMENT && !debt->is_less_than_claimed &&
           !debt->claim.has_unread_amendment && !debt->claim.lacks_complaint;
}

static const char *judgment_outcome_label(const struct judgment_debt_summary *debt)
{
    if (debt->operative_part->further_orders[0] != 0) return "另有判项";
    if (debt_stop_has_cause(debt->suit, STOP_PAPER_CONTRADICTS)) return "与文书不符";
    if (debt->decision_kind == DECIDED_BY_SETTLEMENT) return "调解结案";
    if (awarded_sums_total(debt->operative_part->sums) == 0) return "未获支持";
    if (debt->is_less_than_claimed) return "部分支持";
    return is_granted_in_full(debt) ? "全部支持" : "判项已登记";
}

/* --- the judgment's terms as sent by the court ------------------------------------------------ */

struct find_document_by_hash_state {
    struct hash wanted_hash;
    /* The number of documents visited so far, and the 1-based position of the wanted document (0 if
     * not found). */
    size_t      seen, number;
};

static enum gz_err note_position_if_hash_matches(void *ctx, const struct court_document *p)
{
    struct find_document_by_hash_state *s = ctx;
    s->seen++;
    if (hash_eq(p->sm3, s->wanted_hash)) s->number = s->seen;
    return GZ_OK;
}

json_t *post_judgment_paper_address(const struct decided_suit_context *s,
                                    const struct received_decision    *paper)
{
    struct find_document_by_hash_state search = {0};
    if (paper == NULL) return NULL;
    if (paper->filing_id == 0)
        return json_sprintf("/api/suits/%s/evidence/%s", s->reference, paper->key);
    if (text_from_hex(bytes_str(paper->key), search.wanted_hash.b, sizeof search.wanted_hash.b) !=
            GZ_OK ||
        court_document_list_metadata(s->db, paper->filing_id, note_position_if_hash_matches,
                                     &search) != GZ_OK ||
        search.number == 0)
        return NULL;
    return json_sprintf("/api/filings/papers/%s/%zu", s->reference, search.number);
}

static void add_link_to_paper(const struct decided_suit_context *s,
                              struct post_judgment_stage        *stage)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct decision_shelf         shelf = decided_suit_shelf(s);
    const struct received_decisions     papers =
        received_decision_list(&shelf, received_decision_instance(&shelf), &pool);
    POOL_EACH(paper, papers)
        if (json_object_set_new(stage->json, "paper", post_judgment_paper_address(s, paper)) == 0)
            return;
}

/* Says how the part was held against its paper. `entry` is NULL while the court's part waits. */
static void add_outcome(const struct decided_suit_context *s, const struct judgment_entry *entry,
                        struct post_judgment_stage *stage)
{
    DEFER(wiped_buf_fini) struct buf remarks = {0};
    const struct decision_shelf      shelf = decided_suit_shelf(s);
    json_object_set_new(stage->json, "check_label", json_string(paper_doubts_label(&shelf, entry)));
    if (paper_doubts_describe_for_reviewer(s->debt->suit, entry, &remarks) == GZ_OK)
        post_judgment_stage_add_text(stage, json_of_bytes_unless_empty(buf_bytes(&remarks)));
}

static json_t *describe_comparison(const struct operative_part *p)
{
    if (p->further_orders[0] != 0)
        return json_string("法官确认文书另有判项，系统不计算该部分。请对照文书逐项核对。");
    if (p->outcome.mark == MARK_CHECKED) return json_string("法官已对照文书逐项核对该判项。");
    if (!p->is_compared)
        return json_sprintf("法院未能将该判项与文书核对一致，请逐项核对。法院的理由：%s",
                            p->reason[0] == 0 ? "未说明" : p->reason);
    return json_string(p->is_text_compared ? "法院已将按该判项生成的主文与文书逐字比对，两者一致。"
                                           : "法院仅查到各项数字见于文书，未比对主文的文字。"
                                             "请逐项核对金额、期限和各被告的责任。");
}

static void offer_to_adopt_court_judgment_terms(const struct post_judgment_context *o,
                                                const struct court_operative_part  *court_terms,
                                                struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const bool                          is_new = debt->operative_part == NULL;
    post_judgment_stage_set_status(
        stage, "warn", is_new ? "法院判项待采用" : "法院判项有变更",
        iso_date_text_of(unknown_days_decision_date(o->suit.history, o->suit.reference)).text);
    post_judgment_stage_add_text(
        stage, json_string(is_new ? "以下为法院确认的判项。采用前，系统不据此计算欠款。"
                                  : "以下为法院最新确认的判项。请核对后采用。"));
    if (court_terms->differences[0] != 0)
        post_judgment_stage_add_text(stage, json_string(court_terms->differences));
    if (court_terms->remark[0] != 0)
        post_judgment_stage_add_text(stage, json_sprintf("法院的说明：%s", court_terms->remark));
    if (court_terms->differs_since.year == 0)
        post_judgment_stage_add_text(stage, describe_comparison(&court_terms->part));
    add_outcome(&o->suit, NULL, stage);
    if (court_terms->part.differences.n > 0)
        json_object_set_new(stage->json, "differences",
                            orders_differences_encode(court_terms->part.differences));
    json_object_set_new(stage->json, "sums", claimed_vs_awarded_json(debt, &court_terms->part));
    add_rows_for_operative_part(&o->suit, &court_terms->part, stage);
    if (court_terms->fee_payable_to_court > 0)
        post_judgment_stage_add_labelled_row(
            stage, "诉讼费",
            sentence_with_yuan_json("被告负担的 ", court_terms->fee_payable_to_court,
                                    "向法院交纳，不计入欠款；本行预交的部分由法院退还"));
    add_button_to_enter_operative_part(o, court_terms->part.document_kind, true, stage);
}

/* Returns the text that tells staff why the form for the judgment's operative part is not prefilled
 * with data from the court. */
static json_t *why_judgment_form_not_prefilled(const struct judgment_debt_summary *debt)
{
    const struct court_operative_part *court_terms = debt->suit->built->court_part;
    if (court_terms != NULL && court_terms->state == COURT_PART_UNUSABLE)
        return json_sprintf("%s：未据此预填，请对照文书登记。", court_terms->unusable_reason);
    if (court_terms != NULL && court_terms->state == COURT_PART_NOT_DOWNLOADED)
        return json_string("法院已确认判项，系统正在接收。请稍后刷新页面，或对照文书登记。");
    if (debt->operative_part != NULL && debt->suit->part_due_on.year == 0)
        return json_string(
            "二审结果未登记，所列为一审判项。请对照二审文书登记；发回重审或撤销原判的，"
            "请在“登记进展”中登记“二审裁判结果”。");
    if (debt->operative_part != NULL)
        return json_string("法院已撤销此前发来的判项：请对照文书核对，并通过“更正登记”重新确认。");
    if (debt->suit->is_entered)
        return json_string(
            "请对照文书登记，以计算对方当前欠款。历年回款记录不全的，可改用“核定余额”。");
    return json_string("判项尚未登记。请对照文书登记，以计算对方当前欠款。");
}

static void fill_stage_with_entered_operative_part(const struct post_judgment_context *o,
                                                   const struct judgment_entry        *entry,
                                                   struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct court_operative_part  *court_terms = debt->suit->built->court_part;
    const bool is_less = debt->decision_kind != DECIDED_BY_SETTLEMENT && debt->is_less_than_claimed;
    const bool is_twice = debt->suit->fees.account.has_doubtful_refund;
    const bool is_due = debt->suit->part_due_on.year != 0;
    const bool is_unchecked = court_operative_part_has_unseen_warning(debt->suit, entry) ||
                              debt_stop_has_cause(debt->suit, STOP_CORRECTION);
    const bool differs = court_terms != NULL && court_terms->differences[0] != 0;
    const bool lacks_days =
        unknown_days_lack_time_to_pay(o->suit.history, o->suit.reference) && !debt->is_paid;
    const struct decision_shelf shelf = decided_suit_shelf(&o->suit);
    const bool is_unshown_win = is_granted_in_full(debt) && !paper_doubts_are_none(&shelf, entry);
    const bool is_in_doubt = suit_judgment_is_in_doubt(debt->suit) || lacks_days ||
                             is_unshown_win || is_uncompared_judgment(debt);
    post_judgment_stage_set_status(
        stage, is_less || is_twice || is_due || differs || is_in_doubt ? "warn" : "ok",
        is_due ? "法院判项有变更" : judgment_outcome_label(debt),
        iso_date_text_of(unknown_days_decision_date(o->suit.history, o->suit.reference)).text);
    if (is_unchecked)
        post_judgment_stage_set_status(
            stage, "warn", "判项待重新核对",
            iso_date_text_of(unknown_days_decision_date(o->suit.history, o->suit.reference)).text);
    if (is_due) post_judgment_stage_add_text(stage, why_judgment_form_not_prefilled(debt));
    if (differs) post_judgment_stage_add_text(stage, json_string(court_terms->differences));
    if (is_twice)
        post_judgment_stage_add_text(
            stage, json_string("判项登记为诉讼费由被告向本行支付，但法院另有退费，金额未登记。"
                               "已退还的不能再向被告主张：请更正“收到退费”，填写金额。"));
    if (is_uncompared_judgment(debt) &&
        uncompared_award_lacks_service(&debt->claim, debt->operative_part))
        post_judgment_stage_add_text(
            stage,
            json_string("起诉状副本的送达日不详，无法核对罚息的起算日：请登记“起诉状送达被告”。"));
    if (lacks_days)
        post_judgment_stage_add_text(
            stage, json_sprintf("履行期限不详：%s",
                                unknown_days_pay_by_advice(o->suit.history, o->suit.reference)));
    add_outcome(&o->suit, entry, stage);
    add_rows_for_operative_part(&o->suit, debt->operative_part, stage);
    deduction_view_add_lines(o, stage);
    if (entry->has_scan) json_object_set_new(stage->json, "scan", json_string(entry->record));
    add_button_to_enter_operative_part(o, debt->decision_kind, is_due || is_unchecked, stage);
    post_judgment_add_button_to_revoke_entry(o, stage->actions, "撤销登记", entry->record);
}

static void add_appeal_result(const struct docket_summary *course,
                              struct post_judgment_stage  *stage)
{
    if (course->appeal_result > RESULT_REMANDED &&
        case_decisions_is_appeal_result(course->appeal_result))
        post_judgment_stage_add_labelled_row(
            stage, "二审结果", json_string(docket_outcome_label(course->appeal_result)));
    if (course->appeal_paper_says != RESULT_ABSENT &&
        (course->appeal_result == RESULT_UNKNOWN ||
         appeal_paper_contradicts(course->appeal_paper_says, course->appeal_result)))
        post_judgment_stage_add_text(
            stage, json_sprintf("系统从二审文书读出“%s”，请对照文书核对二审结果。",
                                appeal_paper_label(course->appeal_paper_says)));
}

static void add_correcting_rulings(const struct post_judgment_context *o,
                                   struct post_judgment_stage         *stage)
{
    static const struct ui_action_button enter = {
        "correction", .name = "登记补正裁定",
        .says = "用于法院未在线发来的裁定。登记后欠款待核定，直至按裁定核对判项；各项期限不变。"};
    POOL_EACH(one, o->suit.debt->suit->course.corrections) {
        const bool is_entered = one->record[0] != 0;
        json_t    *actions = json_array();
        if (is_entered) post_judgment_add_button_to_revoke_entry(o, actions, "撤销", one->record);
        json_array_append_new(
            stage->items,
            JSON_OBJECT_OF(PUT("key", one->key), PUT("on", one->on),
                           PUT("says", is_entered ? "补正裁定" : "法院发来的补正裁定"),
                           PUT("acts", actions), PUT_IF(is_entered, "scan", one->record)));
    }
    json_t *form = judgment_form_fields_json(correction_entry_define_form, &o->suit);
    post_judgment_add_action_button(o, stage->actions, enter, form);
}

static void offer_dates(const struct post_judgment_context *o, struct post_judgment_stage *stage)
{
    if (decision_dates_open_kind(o->suit.history, o->suit.reference) != DECIDED_BY_UNKNOWN)
        post_judgment_stage_add_labelled_row(
            stage, "落款日", sentence_with_date_json("", o->suit.debt->decided_on, ""));
    if (!account_role_allows(o->who, ACT_SUIT_ENTER)) return;
    const struct ui_action_button act = decision_dates_action(o->suit.history, o->suit.reference);
    if (act.key != NULL) json_array_append_new(stage->actions, ui_action_button_json(&act));
}

void post_judgment_fill_judgment_stage(const struct post_judgment_context *o,
                                       struct post_judgment_stage         *stage)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    const struct judgment_entry        *entry =
        judgment_part_to_correct(o->suit.history, o->suit.reference);
    const struct court_operative_part *court_terms = court_operative_part_to_prefill(debt->suit);
    const enum decision_document_kind  paper =
        court_terms != NULL ? court_terms->part.document_kind : debt->decision_kind;
    json_object_set_new(stage->json, "name",
                        json_sprintf("%s%s", debt->is_decided_on_appeal ? "二审" : "",
                                     paper == DECIDED_BY_SETTLEMENT ? "调解书" : "判决"));
    json_object_set_new(stage->json, "sums", claimed_vs_awarded_json(debt, debt->operative_part));
    json_object_set_new(stage->json, "is_due",
                        json_boolean(debt->suit->part_due_on.year != 0 ||
                                     debt_stop_has_cause(debt->suit, STOP_APPEAL_UNSTATED) ||
                                     debt_stop_has_cause(debt->suit, STOP_CORRECTION) ||
                                     debt_stop_has_cause(debt->suit, STOP_PAPER_CONTRADICTS) ||
                                     debt_stop_has_cause(debt->suit, STOP_PAPER_DIFFERS)));
    if (court_operative_part_has_unseen_warning(debt->suit, NULL))
        post_judgment_stage_add_text(stage, json_string(PART_DIFFERS_WORDS "请以文书为准。"));
    add_appeal_result(&debt->suit->course, stage);
    add_edit_history_of_operative_part(o, stage);
    add_link_to_paper(&o->suit, stage);
    if (debt->claim.has_unread_amendment)
        post_judgment_stage_add_text(
            stage,
            json_string(
                "此后曾提交变更诉讼请求申请，系统未记录其金额：所列请求金额为变更前的金额。"));
    if (court_terms != NULL) {
        offer_to_adopt_court_judgment_terms(o, court_terms, stage);
    } else if (entry != NULL) {
        fill_stage_with_entered_operative_part(o, entry, stage);
    } else if (debt->operative_part != NULL && debt->operative_part->is_stand_in) {
        post_judgment_stage_set_status(
            stage, "info", "判项未登记",
            iso_date_text_of(unknown_days_decision_date(o->suit.history, o->suit.reference)).text);
        post_judgment_stage_add_text(
            stage,
            json_string(
                "欠款按核定的余额计算。文书约定分期履行，或免除、限制了被告责任的，请登记判项。"));
        offer_judgment_entry_actions(o, stage);
        if (debt->is_paid) json_object_set_new(stage->json, "is_moot", json_true());
    } else {
        post_judgment_stage_set_status(
            stage, "warn", "判项待登记",
            iso_date_text_of(unknown_days_decision_date(o->suit.history, o->suit.reference)).text);
        post_judgment_stage_add_text(stage, why_judgment_form_not_prefilled(debt));
        offer_judgment_entry_actions(o, stage);
    }
    add_correcting_rulings(o, stage);
    offer_dates(o, stage);
}
