#include "litigation/case/requested_settlement_plan.h"

#include "base/money.h"
#include "base/text.h"

int64_t settlement_instalments_total_fen(const struct operative_part *t)
{
    int64_t total = 0;
    POOL_EACH(one, t->instalments) total += one->amount;
    return total;
}

struct liable_party settlement_liability_of_party(const struct operative_part *t, int party_number)
{
    const struct liable_party *named = operative_part_find_liable_party(t, party_number);
    return named != NULL ? *named : (struct liable_party){"", .party_number = party_number};
}

/* Returns the next character of a settlement's clauses, or 0 at the end. Whitespace and the marks
 * 。 and ； are skipped, because a form changes them when it joins lines. */
static uint32_t next_significant_character(struct bytes text, size_t *at)
{
    while (*at < text.n) {
        const uint32_t rune = text_next_rune(text, at);
        if (rune > ' ' && rune != U'　' && rune != U'。' && rune != U'；') return rune;
    }
    return 0;
}

static bool are_same_clauses(struct bytes a, struct bytes b)
{
    size_t i = 0, j = 0;
    while (i < a.n || j < b.n)
        if (next_significant_character(a, &i) != next_significant_character(b, &j)) return false;
    return true;
}

bool settlement_terms_match_request(const struct operative_part      *requested,
                                    const struct operative_part      *approved,
                                    const struct court_case_progress *c)
{
    bool is_same =
        requested->instalments.n == approved->instalments.n &&
        requested->on_default == approved->on_default &&
        requested->counted_until == approved->counted_until &&
        approved->deducted_until <= approved->counted_until &&
        settlement_instalments_total_fen(requested) == awarded_sums_total(approved->sums) &&
        approved->periods.n == 0 && approved->delay != DELAY_INTEREST_REPLACED &&
        are_same_clauses(bytes_str(requested->other), bytes_str(approved->other));
    for (size_t i = 0; is_same && i < approved->instalments.n; i++) {
        const struct dated_sum x = requested->instalments.all[i], y = approved->instalments.all[i];
        is_same = instalment_due_day(x) == instalment_due_day(y) && x.amount == y.amount;
    }
    for (int party_number = 1; is_same && party_number <= c->participants_n; party_number++) {
        const struct liable_party x = settlement_liability_of_party(requested, party_number),
                                  y = settlement_liability_of_party(approved, party_number);
        is_same = !court_case_has_party(c, party_number) ||
                  (x.liability == y.liability && x.limit == y.limit &&
                   x.is_principal_limit == y.is_principal_limit);
    }
    return is_same;
}

const char *settlement_missed_instalment_clause(const struct operative_part *t)
{
    return t->on_default == DEFAULT_ALL_DUE
               ? "任何一期未按时足额支付的，其余各期一并到期，原告可以就全部余款申请强制执行"
               : "任何一期未按时足额支付的，原告可以就已到期的款项申请强制执行";
}

enum gz_err liable_party_append_liability_text(struct liable_party p, struct buf *out)
{
    static const char *const clauses[] = {[LIABLE_UNNAMED] = "的责任未在申请中写明",
                                          [LIABLE_NONE] = "不承担责任",
                                          [LIABLE_COLLATERAL] = "以担保财产为限对上述款项承担责任",
                                          [LIABLE_GENERAL] = "对上述款项承担一般保证责任",
                                          [LIABLE_JOINT] = "对上述款项承担连带责任",
                                          [LIABLE_DEBTOR] = "按期归还上述款项"};
    TRY(buf_add_str(out, clauses[p.liability]));
    if (p.limit == 0) return GZ_OK;
    TRY(buf_add_str(out, p.is_principal_limit ? "，本金最高额" : "，最高额"));
    TRY(money_add_grouped(money_of_fen(p.limit), out));
    return buf_add_str(out, "元");
}

enum gz_err settlement_instalments_append_text(struct dated_sums instalments, struct buf *out)
{
    char day[DATE_TEXT_SIZE], sum[MONEY_TEXT_SIZE];
    for (size_t i = 0; i < instalments.n; i++)
        TRY(buf_add_all(out, i == 0 ? "" : "；",
                        date_encode(date_of_days(instalments.all[i].day), day), "还",
                        money_encode(money_of_fen(instalments.all[i].amount), sum), "元"));
    return GZ_OK;
}
