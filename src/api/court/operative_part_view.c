#include "api/court/operative_part_view.h"

#include "app/interest_period_words.h"
#include "app/operative_part_json.h"
#include "app/paper_outcome_json.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "litigation/correcting_ruling.h"
#include "litigation/loan_event.h"

#define PUT_FEN(name, fen) PUT(name, money_of_fen(fen))

static json_t *awarded_sums_json(struct awarded_sums s)
{
    const struct {
        const char *label;
        int64_t     amount_fen;
    } lines[] = {{"本金", s.principal}, {"利息", s.interest},  {"罚息", s.penalty},
                 {"复利", s.compound},  {"违约金", s.damages}, {"律师费等费用", s.costs}};
    json_t *rows = json_array();
    for (size_t i = 0; i < COUNT_OF(lines); i++)
        if (lines[i].amount_fen > 0)
            json_array_append_new(rows, JSON_OBJECT_OF(PUT("what", lines[i].label),
                                                       PUT_FEN("amount", lines[i].amount_fen)));
    return rows;
}

static json_t *period_sentences_json(const struct operative_part *p)
{
    json_t *sentences = json_array();
    POOL_EACH(row, p->periods) {
        DEFER(wiped_buf_fini) struct buf words = {0};
        if (interest_period_words_add(p, row, &words) == GZ_OK)
            json_array_append_new(sentences, json_of_bytes(buf_bytes(&words)));
    }
    return sentences;
}

/* Principal that was repaid during the suit may still bear interest, although nothing is awarded.
 */
static bool awards_later_interest(const struct operative_part *p)
{
    POOL_EACH(row, p->periods)
        if (awarded_sums_total(p->sums) > 0 || p->counted_until == 0 || row->base > 0) return true;
    return false;
}

static json_t *continuing_interest_json(const struct operative_part *p)
{
    json_t *until = p->interest_end == UNTIL_NAMED_DAY
                        ? json_string(date_in_chinese(date_of_days(p->interest_until)).text)
                        : json_string(interest_end_labels[p->interest_end]);
    return JSON_OBJECT_OF(PUT("periods", period_sentences_json(p)), PUT("until", until));
}

static json_t *instalment_json(const struct operative_part *p, const struct dated_sum *instalment)
{
    if (instalment == NULL) return NULL;
    const int32_t due = instalment_due_day(*instalment);
    return JSON_OBJECT_OF(PUT("number", json_integer(instalment - p->instalments.all + 1)),
                          PUT("on", date_of_days(due)),
                          PUT_IF(due != instalment->day, "named_on", date_of_days(instalment->day)),
                          PUT_FEN("amount", instalment->amount));
}

static json_t *late_penalty_json(const struct operative_part *p)
{
    return JSON_OBJECT_OF(PUT_IF(p->late_sum > 0, "sum", money_of_fen(p->late_sum)),
                          PUT_IF(p->late_rate[0] != 0, "rate", p->late_rate),
                          PUT_IF(p->late_from != 0, "from", date_of_days(p->late_from)));
}

json_t *operative_part_view_json(const struct decoded_suit *c, const struct operative_part *p,
                                 int defendant_number)
{
    const bool is_doubted = c->status.part_differs_since.year != 0 ||
                            correcting_ruling_outdates_part(&c->status.progress.docket);
    json_t    *liable = json_array(), *instalments = json_array();
    POOL_EACH(one, p->liable)
        if (defendant_number == 0 || one->party_number == defendant_number)
            json_array_append_new(
                liable, liable_party_encode(
                            one, json_pack("{s:i, s:s, s:s}", "party", one->party_number, "name",
                                           decoded_suit_party_name(c, one->party_number), "label",
                                           liability_labels[one->liability])));
    POOL_EACH(one, p->instalments) json_array_append_new(instalments, instalment_json(p, one));
    return JSON_OBJECT_OF(
        PUT("is_settlement", (bool)(p->document_kind == DECIDED_BY_SETTLEMENT)),
        PUT_FEN("total", awarded_sums_total(p->sums)), PUT("sums", awarded_sums_json(p->sums)),
        PUT_IF(p->counted_until != 0, "counted_until", date_of_days(p->counted_until)),
        PUT_IF(p->not_due > 0, "not_due", money_of_fen(p->not_due)),
        PUT_IF(p->repayments.n > 0, "repayments", dated_amounts_encode(p->repayments)),
        PUT_IF(p->declined.n > 0, "declined", dated_amounts_encode(p->declined)),
        PUT_IF(awards_later_interest(p), "later_interest", continuing_interest_json(p)),
        PUT_IF(p->days_to_pay >= 0, "days", json_integer(p->days_to_pay)),
        PUT("fee",
            JSON_OBJECT_OF(PUT_FEN("total", p->fee_total), PUT_FEN("defendants", p->sums.fee),
                           PUT("direct", p->is_fee_paid_to_plaintiff),
                           PUT_FEN("to_plaintiff", operative_part_fee_to_plaintiff(p)))),
        PUT("liable", liable), PUT("instalments", instalments),
        PUT_IF_ANY("next", instalment_json(p, operative_part_next_instalment(
                                                  p, days_since_1970_or_zero(c->today)))),
        PUT_IF(p->instalments.n > 1, "is_accelerated", (bool)(p->on_default == DEFAULT_ALL_DUE)),
        PUT_IF(p->delay == DELAY_INTEREST_REPLACED, "late_penalty", late_penalty_json(p)),
        PUT("other", p->other),
        PUT_IF(defendant_number == 0, "is_compared", (bool)(p->is_compared && !is_doubted)),
        PUT("check_label", is_doubted ? "未经比对" : paper_outcome_label(p)),
        PUT_IF(defendant_number == 0 && p->outcome.mark != MARK_UNSTATED, "check",
               paper_outcome_encode(p->outcome)),
        PUT_IF(p->further_orders[0] != 0, "further_orders", p->further_orders),
        PUT_IF(defendant_number == 0 && p->differences.n > 0, "differences",
               orders_differences_encode(p->differences)),
        PUT_IF(defendant_number == 0 && p->reason[0] != 0, "reason", p->reason));
}
