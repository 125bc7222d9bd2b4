#include "litigation/judged/operative_part_pdf_check.h"

#include <stdio.h>
#include <string.h>

#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/judged/court_document_figures.h"
#include "litigation/judged/pdf_continuous_text.h"

struct pdf_figure_check_state {
    struct document_figures          figures;
    struct memory_pool              *pool;
    struct operative_part_pdf_check *out;
};

static enum gz_err report_figure_missing_from_pdf(const struct pdf_figure_check_state *c,
                                                  const char *label, struct bytes value)
{
    DEFER(wiped_buf_fini) struct buf description = {0};
    TRY(buf_add_all(&description, "“", label, "”"));
    TRY(buf_add(&description, value));
    POOL_EACH(known, c->out->missing)
        if (bytes_eq(bytes_str(*known), buf_bytes(&description))) return GZ_OK;
    const char *text = pool_copy_string(c->pool, buf_bytes(&description));
    POOL_APPEND(c->pool, c->out->missing, &text);
    return GZ_OK;
}

static enum gz_err check_amount_is_in_pdf(const struct pdf_figure_check_state *c, const char *label,
                                          int64_t amount_fen)
{
    DEFER(wiped_buf_fini) struct buf yuan = {0};
    if (amount_fen <= 0 ||
        document_figures_contain(c->figures, (struct document_figure){FIGURE_SUM, amount_fen}))
        return GZ_OK;
    TRY(money_add_grouped(money_of_fen(amount_fen), &yuan));
    TRY(buf_add_str(&yuan, "元"));
    return report_figure_missing_from_pdf(c, label, buf_bytes(&yuan));
}

static enum gz_err check_date_is_in_pdf(const struct pdf_figure_check_state *c, const char *label,
                                        int32_t day)
{
    if (document_figures_contain(c->figures, (struct document_figure){FIGURE_DAY, day}))
        return GZ_OK;
    return report_figure_missing_from_pdf(c, label,
                                          bytes_str(date_in_chinese(date_of_days(day)).text));
}

/* Reports the rate as missing unless the court document contains it. The rate's text is parsed like
 * the document's, so 万分之五 also matches 0.05%. */
static enum gz_err check_rate_is_in_pdf(const struct pdf_figure_check_state *c, const char *label,
                                        const char *rate_text)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(pdf_pages_to_continuous_text(bytes_str(rate_text), &text));
    const struct document_figures own = document_figures_in_text(buf_bytes(&text), c->pool);
    POOL_EACH(figure, own)
        if (!document_figures_contain(c->figures, *figure))
            return report_figure_missing_from_pdf(c, label, bytes_str(rate_text));
    return GZ_OK;
}

static enum gz_err check_awarded_sums_are_in_pdf(const struct pdf_figure_check_state *c,
                                                 const struct operative_part         *p)
{
    const struct {
        const char *label;
        int64_t     amount_fen;
    } sums[] = {{"本金", p->sums.principal}, {"利息", p->sums.interest},
                {"罚息", p->sums.penalty},   {"复利", p->sums.compound},
                {"违约金", p->sums.damages}, {"律师费等费用", p->sums.costs},
                {"诉讼费", p->fee_total},    {"被告负担的诉讼费", p->sums.fee},
                {"逾期违约金", p->late_sum}};
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        TRY(check_amount_is_in_pdf(c, sums[i].label, sums[i].amount_fen));
    POOL_EACH(base, p->bases) TRY(check_amount_is_in_pdf(c, "分段计息", base->amount));
    POOL_EACH(party, p->liable) TRY(check_amount_is_in_pdf(c, "最高额", party->limit));
    return GZ_OK;
}

static enum gz_err check_payment_terms_are_in_pdf(const struct pdf_figure_check_state *c,
                                                  const struct operative_part         *p)
{
    if (awarded_sums_total(p->sums) > p->sums.costs)
        TRY(check_date_is_in_pdf(c, "计息截止日", p->counted_until));
    POOL_EACH(a, p->continuing_interest) {
        const bool is_single = find_sole_interest_accruing_on_whole_award(
                                   p->continuing_interest, a->base_kind, p->sums) != NULL;
        const char *label = a->base_kind == ACCRUES_ON_PRINCIPAL ? "另定利率" : "欠息的利率";
        if (!is_single) TRY(check_amount_is_in_pdf(c, "分笔计息", a->base));
        TRY(check_rate_is_in_pdf(c, is_single ? label : "分笔计息", a->rate_text));
    }
    POOL_EACH(due, p->instalments) {
        TRY(check_date_is_in_pdf(c, "分期", due->day));
        TRY(check_amount_is_in_pdf(c, "分期", due->amount));
    }
    return check_rate_is_in_pdf(c, "逾期利率", p->late_rate);
}

/* Returns the text after the last phrase that introduces the court's orders, such as 判决如下 (it
 * is ordered as follows). The result's pointer is NULL if there is no such phrase. */
static struct bytes text_of_court_orders(struct bytes                text,
                                         enum decision_document_kind document_kind)
{
    static const char *const of_judgment[] = {"判决如下", NULL};
    static const char *const of_settlement[] = {"如下协议", "如下调解协议", "如下和解协议",
                                                "以下协议", "协议如下",     NULL};
    const char *const *lead_ins =
        document_kind == DECIDED_BY_SETTLEMENT ? of_settlement : of_judgment;
    for (size_t at = text.n; at-- > 0;)
        for (const char *const *w = lead_ins; *w != NULL; w++)
            if (bytes_starts(bytes_slice(text, at, text.n), bytes_str(*w)))
                return bytes_slice(text, at + strlen(*w), text.n);
    return (struct bytes){0};
}

/* Cuts off the calculation sheet at the end of a judgment's text, because the sheet may still show
 * figures that the judge has changed in the orders. `text` must already be normalised by
 * pdf_pages_to_continuous_text. */
static struct bytes cut_off_appended_interest_calculation(struct bytes text)
{
    for (size_t at = 0; at < text.n; at++)
        if (bytes_starts(bytes_slice(text, at, text.n), BYTES_LIT("利息计算表(法院重算)案号")))
            return bytes_slice(text, 0, at);
    return text;
}

enum gz_err operative_part_check_against_pdf(const struct operative_part *p, struct bytes pdf_text,
                                             struct memory_pool              *pool,
                                             struct operative_part_pdf_check *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(pdf_pages_to_continuous_text(pdf_text, &text));
    const struct bytes orders = text_of_court_orders(buf_bytes(&text), p->document_kind);
    *out = (struct operative_part_pdf_check){.match = text.n == 0 ? ORDERS_PDF_HAS_NO_TEXT
                                                                  : ORDERS_HEADING_NOT_IN_PDF};
    if (orders.p == NULL) return GZ_OK;
    const struct pdf_figure_check_state c = {
        document_figures_in_text(cut_off_appended_interest_calculation(orders), pool), pool, out};
    TRY(check_awarded_sums_are_in_pdf(&c, p));
    TRY(check_payment_terms_are_in_pdf(&c, p));
    out->match = out->missing.n == 0 ? ORDERS_MATCH_PDF : ORDERS_DIFFER_FROM_PDF;
    return pool_check_for_failed_allocation(pool);
}
