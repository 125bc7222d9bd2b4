#include "app/litigation/judged/judged_form.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/suit_progress.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/court_fee.h"

#define SUM        .type = TYPED_MONEY, .may_be_zero = true
#define OPTIONAL   .is_optional = true
#define TEXT       .type = TYPED_TEXT, .max = JUDGED_LINE_MAX
#define RATE       .type = TYPED_TEXT, .max = JUDGED_RATE_TEXT_MAX
#define FIELD(...) ((struct form_field){__VA_ARGS__})

static const struct form_field proof_field = {"proof", "扫描件", TYPED_FILE, OPTIONAL};

static void ask_field(struct form *form, struct form_field f, const char *known)
{
    form_ask(form, &f, known[0] == 0 ? NULL : known);
}

/* Takes the array of options over. */
static void ask_choice(struct form *form, struct form_field f, const char *known, json_t *options)
{
    f.type = TYPED_CHOICE;
    f.options = options;
    ask_field(form, f, known);
    json_decref(options);
}

static void ask_known(struct form *form, const struct form_field *fields, const json_t *known)
{
    for (const struct form_field *f = fields; f->key != NULL; f++)
        ask_field(form, *f, json_member_str(known, f->key));
}

static const struct form_field sum_fields[] = {
    {"principal", "本金", SUM},
    {"interest", "利息", SUM, .hint = "文书将利息、罚息、复利合并列示的，请填入“罚息”，此处填 0。"},
    {"penalty", "罚息", SUM},
    {"compound", "复利", SUM},
    {"damages", "违约金", SUM, OPTIONAL},
    {"costs", "律师费等费用", SUM},
    {"fee", "被告负担的诉讼费", SUM,
     .hint = "受理费、保全费中由被告直接向本行支付的部分，不含法院退还本行的部分。"
             "简易程序和调解结案的，受理费减半。"},
    {"counted_until", "计息截止日", TYPED_ANY_DAY, .hint = "该日之后的还款，从上述金额中扣除。"},
    {"deducted_until", "还款扣减截止日", TYPED_ANY_DAY, OPTIONAL,
     .hint = "文书已扣除此后还款的，请填写最后一笔的日期。"},
    {0}};
static const struct form_field days_fields[] = {{"days", "履行天数", TYPED_WHOLE, OPTIONAL,
                                                 .max = JUDGED_DAYS_MAX,
                                                 .hint = "文书限定的付款天数，自生效次日起算。"},
                                                {0}};
static const struct form_field late_fields[] = {
    {"late_sum", "逾期违约金", SUM, OPTIONAL,
     .hint = "调解书约定逾期时另付的固定金额。不再主张违约责任的，请填 0。"},
    {"late_rate", "逾期利率", RATE, OPTIONAL, .hint = "调解书约定逾期时另计利息的，请照文书填写。"},
    {"late_from", "逾期利息起算日", TYPED_ANY_DAY, OPTIONAL,
     .hint = "一旦逾期，全部未还本金自该日起计息。不填的，仅就逾期的本金自逾期之日起计息。"},
    {0}};
static const struct form_field text_fields[] = {
    {"other", "其他判项", TYPED_LONG, OPTIONAL, .max = JUDGED_LONG_MAX,
     .hint = "如优先受偿权。将原文写入执行申请书，未获支持的请删除。"},
    {"grounds", "裁判理由", TEXT, OPTIONAL, .hint = "与请求不一致的，请写明原因。"},
    {0}};

/* Asks for lines of a day and a sum each. */
static void ask_dated_sums(struct form *form, struct form_field f, const json_t *known)
{
    static const struct form_field columns[] = {
        {"on", "日期", .type = TYPED_ANY_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
    DEFER(wiped_buf_fini) struct buf lines = {0};
    const json_t                    *row;
    size_t                           i;
    f.type = TYPED_ROWS;
    f.columns = columns;
    json_array_foreach(json_object_get(known, f.key), i, row)
        (void)buf_add_all(&lines, i == 0 ? "" : "\n", json_member_str(row, "on"), " ",
                          json_member_str(row, "amount"));
    ask_field(form, f, buf_add_byte(&lines, 0) == GZ_OK ? (const char *)lines.p : "");
}

/* A suit that was taken over from the court may not say the contract's rates. */
static void ask_interest(struct form *form, const struct asked_claim *asked,
                         const struct operative_part *last, const json_t *known)
{
    const char *const        *runs = later_interest_words, *const *ends = interest_end_words;
    const bool                has_rates = asked->rate[0] != 0;
    const enum later_interest usual = has_rates ? RUNS_AS_CONTRACT : RUNS_UNSAID;
    const char               *rate = "";
    if (last != NULL && last->runs == RUNS_AS_NAMED)
        rate = last->rate_text[0] != 0 ? last->rate_text : last->rate;
    ask_choice(form, FIELD("runs", .label = "后续利息"), runs[last != NULL ? last->runs : usual],
               json_pack("[s*, s*, s, s]", has_rates ? runs[RUNS_AS_CONTRACT] : NULL,
                         has_rates ? runs[RUNS_AS_PENALTY] : NULL, runs[RUNS_AS_NAMED],
                         runs[RUNS_NOT]));
    ask_field(form,
              FIELD("rate", "另定利率", RATE, OPTIONAL,
                    .hint = "请照文书填写，如 4.35%、月利率16.1‰、日万分之五、LPR的1.5倍。"),
              rate);
    ask_choice(form,
               FIELD("runs_until", "后续利息计至", OPTIONAL, .hint = "不选的，计至实际清偿之日。"),
               json_member_str(known, "runs_until"),
               json_pack("[s, s, s, s]", ends[UNTIL_PAID], ends[UNTIL_EFFECT], ends[UNTIL_PAY_BY],
                         ends[UNTIL_A_DAY]));
    ask_field(form, FIELD("runs_until_day", "指定日期", TYPED_ANY_DAY, OPTIONAL),
              json_member_str(known, "runs_until_day"));
    ask_dated_sums(
        form,
        FIELD("bases", "分段计息", OPTIONAL, .lines_max = OWED_BASES_MAX,
              .hint = "计息本金先后不同的，每段一行，填该段的最后一日和本金：2026-03-01 100000。"
                      "此后按上述本金计息。不填的，按文书已扣除的还款自动分段。"),
        known);
}

/* Returns NULL if there is no earlier part, or if it does not name him. */
static const struct liable_party *find_liable(const struct operative_part *last, const char *key)
{
    if (last == NULL) return NULL;
    POOL_EACH(one, last->liable)
        if (strcmp(one->key, key) == 0) return one;
    return NULL;
}

static void ask_limits(struct form *form, const struct sued_party *party, size_t number,
                       const struct liable_party *own)
{
    static const struct {
        const char *member, *label, *hint;
    } limits[] = {
        {"max", "最高额", NULL},
        {"max_principal", "本金最高额", "最高额仅限本金、利息和费用另计的，请改填此项。"}};
    char        key[40], sum[MONEY_TEXT_SIZE];
    const char *known[] = {own == NULL && party->max != NULL ? party->max : "", ""};
    if (own != NULL && own->limit > 0)
        known[own->is_principal_limit ? 1 : 0] = money_encode(money_of_fen(own->limit), sum);
    for (size_t i = 0; i < COUNT_OF(limits); i++) {
        DEFER(json_unref) json_t *label = json_sprintf("%s的%s", party->name, limits[i].label);
        (void)snprintf(key, sizeof key, "%s.%zu", limits[i].member, number);
        if (label == NULL) form->failure = GZ_MEMORY;
        else
            ask_field(form,
                      FIELD(key, json_string_value(label), SUM, OPTIONAL, .hint = limits[i].hint),
                      known[i]);
    }
}

static void ask_parties(struct form *form, const struct asked_claim *asked,
                        const struct operative_part *last)
{
    char key[32];
    for (size_t i = 0; i < asked->liable.n; i++) {
        const struct sued_party   *party = &asked->liable.all[i];
        const struct liable_party *own = find_liable(last, party->key);
        const enum liability       unfit =
            party->liability == LIABLE_THING ? LIABLE_GENERAL : LIABLE_THING;
        json_t *choices = json_array();
        for (enum liability l = LIABLE_DEBTOR; l > LIABLE_UNNAMED; l--)
            if (l != unfit) json_array_append_new(choices, json_string(liability_words[l]));
        (void)snprintf(key, sizeof key, "liable.%zu", i + 1);
        ask_choice(form, FIELD(key, .label = party->name),
                   liability_words[own != NULL ? own->liability : party->liability], choices);
        if (party->liability != LIABLE_DEBTOR) ask_limits(form, party, i + 1, own);
    }
}

static void ask_plan(struct form *form, const json_t *known)
{
    ask_dated_sums(
        form,
        FIELD("instalments", "分期", OPTIONAL, .lines_max = OWED_INSTALMENTS_MAX,
              .hint = "每期一行，先填日期，再填金额：2027-03-31 50000。一次付清的不填。"),
        known);
    ask_choice(form, FIELD("on_default", "任一期未付", OPTIONAL),
               json_member_str(known, "on_default"),
               json_pack("[s, s]", DEFAULT_MAKES_DUE, "只能执行到期的各期"));
    ask_choice(form, FIELD("delay", .label = "迟延履行加倍利息"), json_member_str(known, "delay"),
               json_pack("[s, s]", "照计", DELAY_IS_REPLACED));
    ask_known(form, late_fields, known);
}

/* The court charged for the first claim or for the amended one, in full or by half. The nearest of
 * these four fees tells which. */
static bool is_charged_in_full(const struct asked_claim *asked, int64_t charged)
{
    const int64_t totals[] = {asked->first_total, asked->total};
    int64_t       off_full = INT64_MAX, off_half = INT64_MAX;
    for (size_t i = 0; i < COUNT_OF(totals); i++) {
        if (totals[i] <= 0) continue;
        const int64_t full = (int64_t)court_fee_of(totals[i]).full;
        if (llabs(charged - full) < off_full) off_full = llabs(charged - full);
        if (llabs(charged - full / 2) < off_half) off_half = llabs(charged - full / 2);
    }
    return off_full < off_half;
}

/* LAW 诉讼费用交纳办法#15, #16: a settlement or the simple procedure halves the fee, once. */
static int64_t usual_fee(const struct judged_suit *s, enum decided_by paper)
{
    const struct asked_claim *asked = &s->debt->asked;
    const struct loan_event  *accepted = suit_progress_last(s->history, s->reference, ON(ACCEPTED));
    const int64_t             charged = asked->sums.fee;
    const bool is_halved = paper == DECIDED_BY_SETTLEMENT || loan_event_has(accepted, WAY_SIMPLE) ||
                           loan_event_has(accepted, WAY_SMALL);
    return is_halved && is_charged_in_full(asked, charged) ? (charged + 1) / 2 : charged;
}

static void ask_part(struct form *form, const struct judged_suit *s, enum decided_by paper)
{
    const struct judged_entry   *entry = judgment_last_part(s->history, s->reference);
    const struct operative_part *last = entry == NULL ? NULL : entry->part;
    struct asked_claim           asked = s->debt->asked;
    asked.sums.fee = usual_fee(s, paper);
    DEFER(json_unref) json_t *in_full = asked_claim_encode(&asked);
    const json_t             *known = entry != NULL ? entry->stored : in_full;
    ask_known(form, sum_fields, known);
    ask_interest(form, &asked, last, known);
    if (paper == DECIDED_BY_SETTLEMENT) ask_plan(form, known);
    else ask_known(form, days_fields, known);
    ask_parties(form, &asked, last);
    ask_known(form, text_fields, known);
    form_ask(form, &proof_field, NULL);
    if (judgment_part(s->history, s->reference) != NULL) judged_ask_reason(form, s);
}

void judged_ask_judgment(struct form *form, const struct judged_suit *s)
{
    ask_part(form, s, DECIDED_BY_JUDGMENT);
}

void judged_ask_settlement(struct form *form, const struct judged_suit *s)
{
    ask_part(form, s, DECIDED_BY_SETTLEMENT);
}

/* The names of who has to pay, as far as that is known. */
static json_t *debtor_names(const struct judged_suit *s)
{
    json_t *names = json_array();
    POOL_EACH(one, s->debt->liable)
        if (one->judged.liability != LIABLE_NONE)
            json_array_append_new(names, json_string(one->name));
    if (s->debt->part != NULL) return names;
    POOL_EACH(one, s->debt->asked.liable) json_array_append_new(names, json_string(one->name));
    return names;
}

void judged_ask_transfer(struct form *form, const struct judged_suit *s)
{
    ask_field(form, FIELD("on", "到账日", .type = TYPED_DAY), "");
    ask_field(form, FIELD("amount", "金额", SUM), "");
    ask_field(form,
              FIELD("seized_on", "划拨或成交裁定日", TYPED_DAY, OPTIONAL,
                    .hint = "法院划拨存款或拍卖、变卖财产的，请填写。该笔款项的利息计至该日。"),
              "");
    ask_choice(form, FIELD("way", .label = "款项类型"), MONEY_FROM_COURT,
               json_pack("[s, s]", MONEY_FROM_COURT, COSTS_FROM_PAYER));
    ask_choice(form, FIELD("party", "付款人", OPTIONAL), "", debtor_names(s));
    ask_field(form,
              FIELD("voucher_no", "核心交易流水号", TEXT, OPTIONAL,
                    .hint = "已入账的请填写，以准确对应该笔款项。"),
              "");
    form_ask(form, &proof_field, NULL);
}

void judged_ask_lead(struct form *form, const struct judged_suit *s)
{
    json_t     *names = debtor_names(s);
    const char *only =
        json_array_size(names) == 1 ? json_string_value(json_array_get(names, 0)) : "";
    ask_choice(form, FIELD("party", .label = "财产所有人"), only, names);
    ask_field(form,
              FIELD("lead", "财产线索", TEXT,
                    .hint = "请填写法院可据以查找的信息：开户行和账号、房屋坐落、车牌号。"),
              "");
}

void judged_ask_reason(struct form *form, const struct judged_suit *s)
{
    (void)s;
    ask_field(form, FIELD("reason", "理由", TEXT), "");
}

json_t *judged_form_json(judged_ask *ask, const struct judged_suit *s)
{
    DEFER(form_fini) struct form form = {0};
    ask(&form, s);
    return json_incref(form.fields);
}

enum gz_err judged_form_read(judged_ask *ask, const struct judged_suit *s, const json_t *said,
                             json_t *entry, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = said, .today = s->today};
    ask(&form, s);
    TRY(form_finish(&form, why));
    return json_object_update(entry, form.values) == 0 ? GZ_OK : GZ_MEMORY;
}
