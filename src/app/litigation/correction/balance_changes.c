#include "app/litigation/correction/balance_changes.h"

#include "app/loan/books_claim.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

static const struct loan_note *find_same_note(const struct loan_calc_result *a,
                                              const struct loan_note        *other)
{
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (bytes_eq(n->normalised_no, other->normalised_no)) return n;
    return NULL;
}

static enum gz_err add_sum(const char *name, int64_t fen, struct buf *out)
{
    TRY(buf_add_str(out, name));
    TRY(money_add_grouped(money_of_fen(fen), out));
    return buf_add_str(out, "元");
}

static enum gz_err describe_balance(const struct loan_entry *e, struct buf *out)
{
    const struct book_balance b = book_balance_decode(e);
    TRY(buf_add_str(out, date_in_chinese(date_of_days(b.day)).text));
    TRY(add_sum("本金", b.principal, out));
    return b.is_whole ? add_sum("、欠息", book_balance_interest(&b), out) : GZ_OK;
}

static bool has_departed(const struct loan_note *n)
{
    return n != NULL && n->books != NULL && n->books->departure != DEPARTURE_NONE;
}

static bool has_departed_alike(const struct loan_note *then, const struct loan_note *now)
{
    return has_departed(then) && then->books->departure == now->books->departure &&
           then->books->balance.day == now->books->balance.day;
}

/* The known money that ends the arrears is a change of its own. */
static const unsigned reasons_of_departures[] = {[DEPARTURE_MONEY] = CHANGE_PAID,
                                                 [DEPARTURE_NO_ARREARS] = 0,
                                                 [DEPARTURE_RISE] = CHANGE_AMOUNTS,
                                                 [DEPARTURE_LESS_PRINCIPAL] = CHANGE_AMOUNTS};

static enum gz_err add_departure(const struct loan_note *then, const struct loan_note *now,
                                 struct suit_changes *out)
{
    DEFER(wiped_buf_fini) struct buf before = {0}, after = {0};
    if (then != NULL && then->balance != NULL && then->balance->day < now->balance->day)
        TRY(describe_balance(then->balance, &before));
    TRY(describe_balance(now->balance, &after));
    out->reasons |= reasons_of_departures[now->books->departure];
    return loan_diff_add_text_row("账面余额", buf_bytes(&before), buf_bytes(&after), out->rows);
}

/* Nothing overdue is not nothing owed: the suit may go on if its complaint declares the rest due.
 */
static enum gz_err add_cure(const struct loan_snapshot *then, const struct loan_snapshot *now,
                            struct suit_changes *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct loan_calc_result   *a = &now->claim.calculation;
    int64_t                          left = 0;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        const struct loan_note *claimed = find_same_note(&then->claim.calculation, n);
        if (claimed != NULL && claimed->is_sued) left += loan_note_principal_not_due(n);
    }
    if (a->default_status != LOAN_IN_ORDER || left == 0) return GZ_OK;
    TRY(add_sum("已无逾期，尚欠未到期本金", left, &text));
    out->reasons |= CHANGE_CURED | CHANGE_SETTLED;
    return loan_diff_add_text_row("逾期情况", BYTES_LIT("逾期"), buf_bytes(&text), out->rows);
}

/* Earlier versions let a reason claim principal that the books show as repaid. */
static enum gz_err add_repaid_principal(const struct loan_calc_result *a, struct suit_changes *out)
{
    for (const struct loan_screening_result *f = a->findings; f < a->findings + a->findings_n;
         f++) {
        DEFER(wiped_buf_fini) struct buf message = {0};
        if (!loan_basis_claims_repaid_principal(f)) continue;
        if ((out->reasons & CHANGE_NEWLY_BLOCKED) == 0) out->reasons |= CHANGE_AMOUNTS;
        TRY(screening_finding_append_message(f->code, f->message_args, &message));
        TRY(loan_diff_add_blocking_finding_row(screening_finding_definition_of(f->code)->title,
                                               buf_bytes(&message), out->rows));
    }
    return GZ_OK;
}

enum gz_err balance_changes_find(const struct loan_snapshot *then, const struct loan_snapshot *now,
                                 const json_t *draft, struct suit_changes *out)
{
    const struct loan_calc_result *a = &now->claim_today.calculation;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        const struct loan_note *before = find_same_note(&then->claim_today.calculation, n);
        if (!has_departed(n) || (draft == NULL && has_departed_alike(before, n))) continue;
        TRY(add_departure(before, n, out));
    }
    TRY(add_cure(then, now, out));
    return draft == NULL ? GZ_OK : add_repaid_principal(a, out);
}

enum gz_err balance_changes_find_stopped_interest(const struct loan_snapshot *now,
                                                  const json_t *draft, struct suit_changes *out)
{
    const struct books_claim books = books_claim_summarise(&now->claim_today.calculation);
    if (!date_is_known(books.day) || books.is_complete ||
        !books_claim_is_drafted_as_complete(draft))
        return GZ_OK;
    out->reasons |= CHANGE_DOCUMENTS;
    return loan_diff_add_text_row("账面欠息", BYTES_LIT("完整"),
                                  BYTES_LIT("不完整，须保留其余利息"), out->rows);
}
