#include "app/litigation/correction/unfounded_statements.h"

#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/settings/contract_title.h"
#include "app/litigation/suit/stated_security.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_derived_values.h"

/* The draft has its derived values. The suit of today lacks evidence, and so has only its fields,
 * of which any may be missing. */
struct compared_suits {
    const struct suit_facts *drafted, *today;
    const struct loan_facts *facts;
    json_t                  *rows;
};
#define ITEMS(type, list) ((const struct type *)(list).first)

bool unfounded_statements_are_possible(const json_t *draft)
{
    return json_member_int(draft, "wording") == 0;
}

struct statement {
    struct bytes subject;
    const char  *what, *said, *known;
};

static enum gz_err add_row_if(bool is_unfounded, struct statement s, json_t *rows)
{
    if (!is_unfounded) return GZ_OK;
    json_t *what = json_sprintf("%.*s%s", (int)s.subject.n,
                                s.subject.n == 0 ? "" : (const char *)s.subject.p, s.what);
    return json_append(
        rows, JSON_OBJECT_OF(PUT("what", what), PUT("before", s.said), PUT("after", s.known)));
}

/* --- securities ------------------------------------------------------------------------------- */

static enum gz_err compare_thing(const struct suit_collateral_item *said,
                                 const struct suit_collateral_item *known, json_t *rows)
{
    const struct bytes thing = said->object;
    TRY(add_row_if(said->registered.n == 0 && known->registered.n > 0,
                   (struct statement){thing, "的登记", "未登记", "不详"}, rows));
    TRY(add_row_if(money_fen(said->max) == 0 && known->is_max.n > 0,
                   (struct statement){thing, "的最高债权额", "无", "不详"}, rows));
    return add_row_if(known->is_max_shared,
                      (struct statement){thing, "的最高债权额", "单独计算", "与其他担保物共用"},
                      rows);
}

static enum gz_err compare_collateral(const struct compared_suits *x)
{
    const struct suit_collateral_item *said = x->drafted->collateral.first,
                                      *known = x->today->collateral.first;
    for (size_t i = 0; i < x->drafted->collateral.n; i++)
        for (size_t k = 0; k < x->today->collateral.n; k++)
            if (bytes_eq(said[i].object, known[k].object))
                TRY(compare_thing(&said[i], &known[k], x->rows));
    return GZ_OK;
}

static struct bytes number_of(const struct suit_party *p)
{
    return p->credit_code.n > 0 ? p->credit_code : p->id_number;
}

static enum gz_err compare_guarantees(const struct compared_suits *x)
{
    const struct suit_party *said = x->drafted->derived->guarantors.first,
                            *known = x->today->defendants.first;
    for (size_t i = 0; i < x->drafted->derived->guarantors.n; i++)
        for (size_t k = 0; k < x->today->defendants.n; k++) {
            const struct suit_guarantee *g = known[k].guarantee;
            if (g == NULL || !bytes_eq(number_of(&said[i]), number_of(&known[k]))) continue;
            TRY(add_row_if(
                said[i].guarantee->in_contract && !g->in_contract,
                (struct statement){said[i].label, "的保证", "载于借款合同", "须有保证合同"},
                x->rows));
            TRY(add_row_if(g->lacks_max,
                           (struct statement){said[i].label, "的最高债权额", "无", "不详"},
                           x->rows));
        }
    return GZ_OK;
}

/* One claim for several guarantors reads as if they shared its maximum. */
static enum gz_err compare_claims_on_guarantors(const struct compared_suits *x)
{
    const struct suit_struct_array groups = x->drafted->derived->guarantees;
    for (size_t i = 0; i < groups.n; i++) {
        const struct suit_guarantors *group = &ITEMS(suit_guarantors, groups)[i];
        const struct suit_party      *members = group->members.first;
        for (size_t k = 1; k < group->members.n; k++)
            TRY(add_row_if(!suit_guarantor_may_join_claim(group, &members[k]),
                           (struct statement){members[k].label, "的最高债权额",
                                              "与其他保证人合写为一项", "各自单列"},
                           x->rows));
    }
    return GZ_OK;
}

/* A cell such as 未约定 was printed as the agreed address or the guarantee's title. */
static enum gz_err compare_denials(const struct compared_suits *x)
{
    const struct suit_party *all = x->drafted->defendants.first;
    for (const struct suit_party *p = all; p < all + x->drafted->defendants.n; p++) {
        TRY(add_row_if(stated_security_is_denial(p->service_address),
                       (struct statement){p->name, "的送达地址", "写作已有约定", "未约定"},
                       x->rows));
        TRY(add_row_if(p->guarantee != NULL && stated_security_is_denial(p->guarantee->title),
                       (struct statement){p->name, "的保证合同", "写作已签订", "须核实"}, x->rows));
    }
    return GZ_OK;
}

/* Scans without a title of their own were listed as the contract and the proof of registration. */
static enum gz_err compare_exhibits(const struct compared_suits *x)
{
    const struct suit_exhibit *all = x->drafted->evidence.first;
    for (const struct suit_exhibit *e = all; e < all + x->drafted->evidence.n; e++) {
        if (!bytes_eq(e->kind, BYTES_LIT("security")) || e->party == NULL) continue;
        const struct security_scans scans = stated_security_scans(x->facts, number_of(e->party));
        const bool has_scans = scans.has_contract || scans.has_registration || scans.has_title_deed;
        const bool holds_all = scans.has_contract && (scans.has_registration || e->called.n > 0);
        const bool is_scan = bytes_eq(e->source, BYTES_LIT(IMPORT_SOURCE_SYSTEM));
        TRY(add_row_if(is_scan && has_scans && !scans.has_unnamed && !holds_all,
                       (struct statement){e->about, "的担保证据", "合同及登记证明", "缺少其中之一"},
                       x->rows));
    }
    return GZ_OK;
}

/* --- the debt and the contract ---------------------------------------------------------------- */

static size_t count_rows_of_books(const struct suit_facts *s)
{
    size_t n = 0;
    for (size_t i = 0; s->result != NULL && i < s->result->steps.n; i++)
        n += bytes_eq(ITEMS(suit_step, s->result->steps)[i].kind, BYTES_LIT("books"));
    return n;
}

static enum gz_err compare_balances(const struct compared_suits *x)
{
    const struct suit_note     *said = x->drafted->notes.first, *known = x->today->notes.first;
    const struct suit_on_books *books = x->drafted->derived->on_books;
    bool                        lacks_day = false, lacks_compound = false;
    if (books == NULL || x->drafted->notes.n != x->today->notes.n) return GZ_OK;
    for (size_t i = 0; i < x->drafted->notes.n; i++) {
        if (said[i].balance == NULL || known[i].balance == NULL) continue;
        lacks_day |= date_is_known(said[i].balance->default_on) &&
                     !date_is_known(known[i].balance->default_on);
        lacks_compound |= known[i].balance->lacks_compound;
    }
    const bool says_zero = !books->has_lump && money_fen(x->drafted->result->compound) == 0 &&
                           !bytes_eq(x->drafted->derived->terms->compound_mode, BYTES_LIT("none"));
    TRY(add_row_if(lacks_day, (struct statement){.what = "首次逾期日", "到期日", "不详"}, x->rows));
    TRY(add_row_if(lacks_compound && says_zero,
                   (struct statement){.what = "账面复利", "0.00", "未分列"}, x->rows));
    return add_row_if(
        books->has_lump && count_rows_of_books(x->drafted) > count_rows_of_books(x->today),
        (struct statement){.what = "欠款明细的利息", "另列复利", "一个合计"}, x->rows);
}

static bool has_real_service_address(const struct suit_facts *s)
{
    const struct suit_party *borrowers = s->derived->borrowers.first;
    for (size_t i = 0; i < s->derived->borrowers.n; i++)
        if (stated_security_is_denial(borrowers[i].service_address)) return false;
    return suit_has_agreed_service_address(s);
}

static enum gz_err compare_contract(const json_t *settings, const struct compared_suits *x)
{
    const struct suit_facts *s = x->drafted;
    const bool               has_other_text = voucher_is_imported(loan_first_contract(x->facts)) &&
                                              contract_title_is_of_other_text(settings, x->facts);
    TRY(add_row_if(has_other_text,
                   (struct statement){.what = "所引用的合同条款", "另一文本的条款", "尚未设置"},
                   x->rows));
    TRY(add_row_if(s->contract->clauses->service.n == 0 && has_real_service_address(s),
                   (struct statement){.what = "送达地址条款", "无", "有，条款编号不详"}, x->rows));
    return add_row_if(s->preserve != NULL && s->derived->is_head_office,
                      (struct statement){.what = "保全申请人", "商业银行分支机构", "商业银行"},
                      x->rows);
}

static enum gz_err parse_suit(const json_t *suit, struct buf *text, struct parsed_suit **out)
{
    const size_t n = json_dumpb(suit, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(text, n));
    text->n = json_dumpb(suit, (char *)text->p, n, JSON_COMPACT);
    return suit_parse(buf_bytes(text), out);
}

enum gz_err unfounded_statements_find(const json_t *settings, const json_t *draft,
                                      const struct loan_snapshot *now, json_t *rows)
{
    DEFER(wiped_buf_fini) struct buf            drafted_text = {0}, todays_text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *drafted = NULL, *today = NULL;
    if (now->suit == NULL) return GZ_OK;
    TRY(parse_suit(draft, &drafted_text, &drafted));
    TRY(parse_suit(now->suit, &todays_text, &today));
    const struct compared_suits x = {parsed_suit_get_facts(drafted), parsed_suit_get_facts(today),
                                     &now->facts, rows};
    if (x.drafted->derived == NULL) return GZ_OK; /* It has no papers. */
    TRY(compare_collateral(&x));
    TRY(compare_guarantees(&x));
    TRY(compare_claims_on_guarantors(&x));
    TRY(compare_denials(&x));
    TRY(compare_exhibits(&x));
    TRY(compare_balances(&x));
    return compare_contract(settings, &x);
}
