#include "app/court/desk/decision_orders.h"

#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/decision_draft_docx.h"
#include "app/court/desk/judgment_orders.h"
#include "app/court/desk/mediation_orders.h"
#include "base/wiped_buf.h"
#include "litigation/judged/paper_orders.h"

enum gz_err decision_orders_write(const struct case_with_defendants *c,
                                  const struct operative_part *p, struct buf *out)
{
    return p->document_kind == DECIDED_BY_SETTLEMENT ? mediation_orders_write(c, p, out)
                                                     : judgment_orders_write(c, p, out);
}

static void add_name(const char *name, struct memory_pool *pool, struct orders_names *names)
{
    const struct bytes printed = draft_sanitise_line(pool, name);
    POOL_APPEND(pool, *names, &printed);
}

static struct orders_names list_names(const struct case_with_defendants *c,
                                      struct memory_pool                *pool)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, 0);
    struct orders_names                    names = {0};
    struct filed_collateral_item           item;
    POOL_EACH(party, c->decoded.filing.parties) add_name(party->name, pool, &names);
    for (size_t i = 0; filed_suit_collateral_item_at(&suit, i, &item); i++) {
        add_name(item.asset, pool, &names);
        add_name(item.provider, pool, &names);
    }
    return names;
}

enum gz_err decision_orders_compare(const struct case_with_defendants *c,
                                    const struct operative_part *p, struct bytes pdf_text,
                                    struct memory_pool *pool, struct orders_comparison *out)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    DEFER(wiped_buf_fini) struct buf    data = {0};
    struct operative_part               part = *p;
    *out = (struct orders_comparison){.verdict = ORDERS_NOT_FOUND};
    if (pdf_text.n == 0) return GZ_OK;
    const struct bytes        paper = paper_orders_find(pdf_text, p->document_kind, &scratch);
    const struct orders_names names = list_names(c, &scratch);
    if (p->is_compared && !p->is_text_compared) ancillary_orders_recover(c, paper, &scratch, &part);
    TRY(pool_check_for_failed_allocation(&scratch));
    TRY(decision_orders_write(c, &part, &data));
    return orders_comparison_make(buf_bytes(&data), paper, names, pool, out);
}
