#include "app/court/desk/paper_check.h"

#include "app/court/desk/ancillary_form.h"
#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/decision_draft_docx.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/desk/proposed_operative_part.h"
#include "app/form/fee_fields.h"
#include "app/paper_outcome_json.h"
#include "base/wiped_buf.h"
#include "litigation/clause_separator.h"

void paper_check_init(struct paper_check *check, const struct case_with_defendants *c,
                      struct operative_part_form definition, struct bytes text,
                      struct memory_pool *pool)
{
    definition.day_base = 360;
    definition.has_contract_rates = true;
    definition.fee_fields = fee_fields_of_court(definition.document_kind);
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

/* Copying an order into 其他判项 makes the texts equal, but nobody calculates with it. */
static bool has_uncalculated_order(const struct paper_check *check, const struct operative_part *p)
{
    return ancillary_orders_own_words(check->court_case, p)[0] != 0;
}

enum gz_err paper_check_compare(struct paper_check *check, const struct operative_part *p)
{
    /* Recognition can turn a different text into an equal one, and a corrected text is wrong. */
    const bool         is_corrected = check->papers != NULL && check->papers->rulings.n > 0;
    const bool         is_comparable = !check->paper.is_recognised && !is_corrected;
    const struct bytes text = is_comparable ? check->text : (struct bytes){0};
    TRY(decision_orders_compare(check->court_case, p, text, check->pool, &check->comparison));
    check->paper.is_equal = check->comparison.verdict == ORDERS_EQUAL;
    if (check->paper.is_equal && !has_uncalculated_order(check, p)) return GZ_OK;
    return paper_check_read(check);
}

/* --- concluding ------------------------------------------------------------------------------- */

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

/* The file's `reason` says in one line how the part was checked, and why it differs. */
static enum gz_err summarise_reasons(struct memory_pool *pool, struct operative_part *p)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_str(&text, paper_outcome_label(p)));
    POOL_EACH(remark, p->outcome.remarks)
        if (remark->reason[0] != 0)
            TRY(buf_add_all(&text, clause_separator_after(buf_bytes(&text)), remark->label, "：",
                            remark->reason));
    p->reason = pool_copy_string(pool, buf_bytes(&text));
    return pool_check_for_failed_allocation(pool);
}

enum gz_err paper_check_conclude(const struct paper_check *check, const json_t *request,
                                 struct operative_part *p, struct buf *why)
{
    TRY(paper_form_conclude(&check->paper, request, check->pool, p, why));
    p->is_text_compared = true;
    p->is_compared = check->paper.is_equal && p->further_orders[0] == 0 &&
                     !paper_outcome_has(p->outcome, REMARK_CONTRADICTED);
    if (p->is_compared) return GZ_OK;
    p->differences = check->comparison.differences;
    POOL_EACH(piece, p->differences)
        if (!is_doubted(p, piece)) piece->kind = PIECE_WORDING;
    return summarise_reasons(check->pool, p);
}
