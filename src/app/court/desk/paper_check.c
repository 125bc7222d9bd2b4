#include "app/court/desk/paper_check.h"

#include "app/court/desk/ancillary_form.h"
#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/decision_draft_docx.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/desk/proposed_operative_part.h"
#include "app/operative_part_json.h"
#include "app/paper_outcome_json.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_object_builder.h"

/* The answers of `difference` in released requests. */
#define WORDING_ONLY   "仅文字不同"
#define FURTHER_ORDERS "另有判项"
#define REASON_LABEL   "未与文书核对一致的理由"
enum { REASON_MAX = 200 /* characters */ };

void paper_check_init(struct paper_check *check, const struct case_with_defendants *c,
                      struct operative_part_form definition, struct bytes text,
                      struct memory_pool *pool)
{
    definition.day_base = 360;
    definition.has_contract_rates = true;
    definition.fee_fields = ancillary_form_fee_fields(definition.document_kind);
    definition.last_fields = ancillary_form_last_fields(definition.document_kind);
    definition.other_hint = "其他栏目没有的判项，请照文书填写，每项一行。";
    /* A court's 调解书 prints a priority only in the words of its other orders. */
    if (definition.document_kind == DECIDED_BY_JUDGMENT)
        definition.collateral = ancillary_form_collateral(c, pool);
    POOL_EACH(one, c->decoded.filing.parties) {
        const struct operative_part_form_defendant d = {one->position, one->label, "",
                                                        LIABLE_UNNAMED};
        if (one->role == CASE_DEFENDANT &&
            court_case_has_party(&c->decoded.status.progress, one->position))
            POOL_APPEND(pool, definition.defendants, &d);
    }
    *check = (struct paper_check){c, text, pool, definition,
                                  .paper = {&check->definition, .is_at_court = true}};
    if (operative_part_claimed(&c->decoded, &check->claim)) check->paper.claim = &check->claim;
    const struct case_dispute undisputed = {.court_case = *c};
    POOL_EACH(d, definition.defendants) {
        const struct award_defendant sued = defendant_claimed_liability(
            &undisputed, &(struct case_defendant){.position = d->party_position});
        const struct liable_party party = {"", sued.claimed_liability, (int64_t)sued.limit,
                                           sued.is_principal_limit, d->party_position};
        POOL_APPEND(pool, check->claim.liable, &party);
    }
}

/* --- reading and comparing -------------------------------------------------------------------- */

static const char *printed_name(const char *name, struct memory_pool *pool)
{
    return pool_copy_string(pool, draft_sanitise_line(pool, name));
}

static struct reading_case names_in_case(const struct paper_check *check)
{
    const struct decoded_suit             *c = &check->court_case->decoded;
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(check->court_case, 0);
    struct memory_pool                    *pool = check->pool;
    struct filed_collateral_item           item;
    struct {
        const char **all;
        size_t       n;
    } plaintiffs = {0}, defendants = {0};
    struct {
        struct reading_collateral *all;
        size_t                     n;
    } things = {0};
    POOL_EACH(party, c->filing.parties) {
        const char *name = printed_name(party->name, pool);
        if (party->role == CASE_PLAINTIFF) POOL_APPEND(pool, plaintiffs, &name);
        POOL_EACH(d, check->definition.defendants)
            if (d->party_position == party->position) POOL_APPEND(pool, defendants, &name);
    }
    for (size_t i = 0; filed_suit_collateral_item_at(&suit, i, &item); i++) {
        const struct reading_collateral thing = {printed_name(item.asset, pool),
                                                 item.secured_limit_fen};
        POOL_APPEND(pool, things, &thing);
    }
    return (struct reading_case){plaintiffs.all, defendants.all, plaintiffs.n,
                                 defendants.n,   things.all,     things.n};
}

enum gz_err paper_check_read(struct paper_check *check)
{
    if (check->paper.reading != NULL || check->text.n == 0) return GZ_OK;
    const struct reading_case names = names_in_case(check);
    struct standing_orders   *orders = pool_alloc(check->pool, sizeof *orders);
    if (orders == NULL) return GZ_MEMORY;
    TRY(pool_check_for_failed_allocation(check->pool));
    const struct standing_papers alone = {.first = check->text};
    TRY(standing_orders_read(check->papers != NULL ? check->papers : &alone, &names, check->pool,
                             orders));
    check->paper.standing = orders;
    check->paper.reading = &orders->reading;
    return GZ_OK;
}

/* A released request cannot answer for a sentence, so its 其他判项 keeps the released test. A
 * 调解书 often has side terms with figures, such as a repayment that it has allowed for. */
static bool may_change_debt(struct bytes own, enum decision_document_kind kind)
{
    const bool has_figure = words_any_in(own, WORDS("元", "圆", "%", "％", "‰", "分之"));
    if (kind == DECIDED_BY_SETTLEMENT)
        return has_figure && words_any_in(own, WORDS("付", "承担", "负担", "赔偿", "免"));
    return has_figure ||
           words_any_in(own, WORDS("付", "偿还", "履行", "息", "驳回", "不承担", "免"));
}

/* Copying an order into 其他判项 makes the texts equal, but nobody calculates with it. */
static bool has_uncalculated_order(const struct paper_check *check, const struct operative_part *p,
                                   const json_t *request)
{
    const struct bytes own = bytes_str(ancillary_orders_own_words(check->court_case, p));
    if (request == NULL || !paper_form_request_is_released(request)) return own.n > 0;
    return may_change_debt(own, p->document_kind);
}

enum gz_err paper_check_compare(struct paper_check *check, const struct operative_part *p,
                                const json_t *request)
{
    /* Recognition can turn a different text into an equal one, and a corrected text is wrong. */
    const bool         is_corrected = check->papers != NULL && check->papers->rulings.n > 0;
    const bool         is_comparable = !check->paper.is_recognised && !is_corrected;
    const struct bytes text = is_comparable ? check->text : (struct bytes){0};
    TRY(decision_orders_compare(check->court_case, p, text, check->pool, &check->comparison));
    check->paper.is_equal = check->comparison.verdict == ORDERS_EQUAL;
    if (check->paper.is_equal && !has_uncalculated_order(check, p, request)) return GZ_OK;
    return paper_check_read(check);
}

static const char *describe_verdict(const struct paper_check *check)
{
    if (check->paper.is_equal) return "判项与文书主文一致";
    if (paper_form_is_readable(&check->paper)) return "文书主文与草稿的文字不同，须人工核对";
    return check->paper.has_paper ? "文书为扫描件或未找到主文，无法核对"
                                  : "本案未上传文书，无法核对";
}

json_t *paper_check_json(const struct paper_check *check)
{
    const bool is_equal = check->paper.is_equal;
    return JSON_OBJECT_OF(
        PUT("is_matching", is_equal), PUT("says", describe_verdict(check)),
        PUT("differences", orders_differences_encode(check->comparison.differences)),
        PUT("choices", is_equal ? json_array() : json_pack("[s]", FURTHER_ORDERS)),
        PUT("needs_reason", (bool)!is_equal));
}

/* --- concluding ------------------------------------------------------------------------------- */

void paper_check_declare_fields(struct form *form, bool needs_reason)
{
    const bool is_optional = !needs_reason || !paper_form_request_is_released(form->body);
    const struct form_field reason = {"uncompared_reason", REASON_LABEL,
                                      TYPED_TEXT,          is_optional,
                                      .max = REASON_MAX,   .hint = "已由逐项填写的理由取代。"};
    const struct form_field difference = {
        "difference",
        "差异的性质",
        TYPED_CHOICE,
        true,
        .choices = FORM_CHOICES({WORDING_ONLY, NULL}, {FURTHER_ORDERS, NULL}),
        .hint = "已由对每句未读出内容的回答取代。"};
    operative_part_form_declare_superseded(form, &reason, NULL);
    operative_part_form_declare_superseded(form, &difference, NULL);
}

static bool is_settled(const struct paper_remark *remark)
{
    return remark->kind == REMARK_HELD || remark->kind == REMARK_HARMLESS ||
           remark->kind == REMARK_EXCEEDS;
}

/* Whether a remark quotes the sentence. One on the paper's silence could concern any sentence. */
static bool is_doubted(const struct operative_part *p, const struct orders_piece *piece)
{
    POOL_EACH(remark, p->outcome.remarks) {
        const char  *cut = strstr(remark->paper, "…");
        const size_t n = cut == NULL ? strlen(remark->paper) : (size_t)(cut - remark->paper);
        if (is_settled(remark)) continue;
        if (n == 0 || memmem(piece->paper, strlen(piece->paper), remark->paper, n) != NULL)
            return true;
    }
    return piece->paper[0] != 0 && strstr(p->further_orders, piece->paper) != NULL;
}

static enum gz_err refuse_without_reason(const struct paper_check    *check,
                                         const struct operative_part *p, struct buf *why)
{
    POOL_EACH(remark, p->outcome.remarks) TRY(paper_outcome_add_remark(remark, why));
    return refuse_all(why, GZ_MALFORMED, why->n == 0 ? describe_verdict(check) : "以文书为准",
                      "：请对照文书核对；无法更正的，请填写“" REASON_LABEL "”");
}

/* A released bank shows only `reason`, so it gets the reasons of the single values. */
static enum gz_err summarise_reasons(struct memory_pool *pool, struct operative_part *p)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_str(&text, paper_outcome_label(p)));
    POOL_EACH(remark, p->outcome.remarks)
        if (remark->reason[0] != 0)
            TRY(buf_add_all(&text, "；", remark->label, "：", remark->reason));
    p->reason = pool_copy_string(pool, buf_bytes(&text));
    return pool_check_for_failed_allocation(pool);
}

enum gz_err paper_check_conclude(const struct paper_check *check, const json_t *request,
                                 const struct form *form, struct operative_part *p, struct buf *why)
{
    const bool  is_released = paper_form_request_is_released(request);
    const char *declared = is_released ? json_member_str(form->values, "difference") : "";
    const char *reason = is_released ? json_member_str(form->values, "uncompared_reason") : "";
    TRY(paper_form_conclude(&check->paper, request, check->pool, p, why));
    p->is_text_compared = true;
    p->is_compared = check->paper.is_equal && p->further_orders[0] == 0 &&
                     !paper_outcome_has(p->outcome, REMARK_CONTRADICTED);
    if (p->is_compared) return GZ_OK;
    const bool needs_reason = !paper_form_is_readable(&check->paper) || p->further_orders[0] != 0;
    if (is_released && needs_reason && reason[0] == 0 && declared[0] == 0)
        return refuse_without_reason(check, p, why);
    p->differences = check->comparison.differences;
    POOL_EACH(piece, p->differences)
        if (!is_doubted(p, piece)) piece->kind = PIECE_WORDING;
    if (strcmp(declared, FURTHER_ORDERS) == 0 && p->further_orders[0] == 0)
        p->further_orders = "见文书";
    p->reason = reason[0] != 0 ? reason : declared;
    return p->reason[0] != 0 ? GZ_OK : summarise_reasons(check->pool, p);
}
