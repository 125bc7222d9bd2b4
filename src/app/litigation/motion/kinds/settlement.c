/* 调解申请: the bank asks the court to confirm an agreed plan in a 调解书. LAW 民事诉讼法#100 */
#include "app/litigation/motion/kinds/motion_writing.h"
#include "app/litigation/history/loan_settlement.h"
#include "base/refusal.h"
#include "host/json_value.h"

/* Returns a new reference to the facts that the form prints. */
static json_t *agreement_facts(const struct loan_settlement *s)
{
    const struct settlement_offer *o = &s->agreed;
    json_t                        *lines = json_array();
    for (size_t i = 0; i < o->plan_n; i++)
        json_array_append_new(lines, json_sprintf("于%s前归还%s", spoken_day(o->plan[i].on).text,
                                                  spoken_yuan(o->plan[i].amount).text));
    return json_pack("{s:o, s:s, s:o, s:o}", "effective_on", json_of_date(s->agreed_on), "debtors",
                     s->borrower, "words",
                     json_sprintf("约定分%zu期归还共计%s", o->plan_n, spoken_yuan(o->sum).text),
                     "requests", lines);
}

static enum gz_err ask_settlement(struct motion_writing *d)
{
    DEFER(loan_settlement_fini) struct loan_settlement s = {0};
    TRY(motion_check_alive(d));
    if (motion_suit_is_decided(d))
        return refuse(d->why, GZ_CONFLICT, "法院已作出裁判或调解书，不能再申请调解");
    TRY(loan_settlement_read(d->m->l->bank, d->m->l->db, d->m->facts->matter_id, &s));
    if (d->m->history->plan.standing.state != TERMS_RUNNING)
        return refuse(d->why, GZ_CONFLICT, "没有履行中的和解方案：请先在“和解”中达成方案");
    if (motion_last_event(d, ON(ACCEPTED)) == NULL)
        return refuse(d->why, GZ_CONFLICT, "法院尚未立案：请在立案后申请，或撤回起诉");
    if (d->file.waits[MOTION_SETTLEMENT])
        return refuse(d->why, GZ_CONFLICT, "调解申请已提交：请等待法院办理");
    d->found = agreement_facts(&s);
    motion_rest_on(d, "和解方案", json_integer(s.agreed.number));
    json_object_set_new(d->form, "says",
                        json_string("按已达成的还款方案，请求法院制作调解书。调解书可以申请强制"
                                    "执行；法院出具前，缴费、举证和开庭照常。"));
    return d->found == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err write_settlement(struct motion_writing *d)
{
    const char *terms = json_member_str(d->found, "words");
    json_object_set_new(d->text, "says", json_sprintf("请求制作调解书：%s", terms));
    motion_add_figure(d, "诉讼请求", NULL,
                      json_string(spoken_yuan(json_member_money(d->file.claim, "amount")).text));
    motion_add_figure(d, "和解方案", NULL, json_string(terms));
    motion_add_notice(
        d, json_string("方案未约定诉讼费、担保人的责任和违约后果：请在法院调解时一并提出。"));
    return motion_add_letter(d, "settlement_request", "forms/motion-settlement",
                             json_deep_copy(d->found));
}

const struct motion_rules settlement_rules = {"settlement", "调解申请书", "申请调解书",
                                              ask_settlement, write_settlement};
