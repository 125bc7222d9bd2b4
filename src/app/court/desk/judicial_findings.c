#include "app/court/desk/judicial_findings.h"

#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/desk/judgment_award_calculation.h"
#include "app/court/desk/near_repayments.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing_status.h"
#include "app/court/court_chain_records.h"
#include "app/court/pleaded_facts.h"
#include "app/form/input_form.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/suit_field_schema.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/judge_draft_findings.h"

#define SEAL_USE "findings"
enum { REASON_MAX = 500 };

static const struct form_choice results[] = {
    {"予以认定", "proved"}, {"部分认定", "partly"}, {"不予认定", "not_proved"}, {0}};
static const struct form_choice liabilities[] = {
    {"承担还款责任", "debtor"},      {"承担连带责任", "joint"},
    {"承担一般保证责任", "general"}, {"以担保物或遗产为限承担责任", "limited"},
    {"不承担责任", "none"},          {0}};

bool case_is_assigned_to_other_judge(const struct court_staff_context *d,
                                     const struct docket              *docket)
{
    const struct docket_entry *assigned = docket_find_last_entry(docket, DOCKET_BIT(ASSIGNED), 0);
    return assigned != NULL && assigned->judge[0] != 0 &&
           strcmp(assigned->judge, d->user.person) != 0;
}

/* --- storing the findings --------------------------------------------------------------------- */

static struct judge_payment_and_fee_choices decode_judgment_choices(const json_t *stored)
{
    return (struct judge_payment_and_fee_choices){
        stored != NULL, (int)json_member_int(stored, "days"), json_member_int(stored, "share"),
        json_member_int(stored, "fee"), json_member_bool(stored, "is_direct")};
}

static json_t *encode_judgment_choices(struct judge_payment_and_fee_choices c)
{
    return JSON_OBJECT_OF(
        PUT("days", json_integer(c.days_to_pay)), PUT("share", (int64_t)c.defendants_fee_share),
        PUT("fee", (int64_t)c.court_fee), PUT("is_direct", c.is_fee_paid_to_plaintiff));
}

/* Identifies a retrial by the docket position of the decision that it replaces; 0: a first trial.
 */
static size_t current_retrial(const struct case_dispute *c)
{
    const struct docket_entry *voided =
        remand_find_voided_decision(&c->court_case.decoded.status.progress.docket);
    return voided == NULL ? 0 : voided->index;
}

/* Decrypts a judge's stored findings. Empty input gives an empty set, and so do findings from
 * before a remand. */
static enum gz_err decrypt_findings(const struct case_dispute *c, struct bytes encrypted,
                                    struct findings *out)
{
    DEFER(json_unref) json_t *stored = NULL;
    if (encrypted.n > 0)
        TRY(case_decrypt_party_json(&c->court_case, SEAL_USE, 0, encrypted, &stored));
    out->entered_with = (size_t)json_member_int(stored, "entered_with");
    const size_t retrial = current_retrial(c);
    if ((size_t)json_member_int(stored, "retrial") < retrial && out->entered_with <= retrial) {
        json_unref(&stored);
        stored = NULL;
        out->entered_with = 0;
    }
    out->by_issue = stored == NULL ? json_object() : json_incref(json_object_get(stored, "issues"));
    out->choices = decode_judgment_choices(json_object_get(stored, "choices"));
    out->by_repayment = json_incref(json_object_get(stored, "repayments"));
    out->answers = json_incref(json_object_get(stored, "answers"));
    return out->by_issue == NULL ? GZ_MEMORY : GZ_OK;
}

struct search_for_findings_in_docket {
    const struct case_dispute *dispute;
    struct findings           *found;
};

static enum gz_err select_findings_entered_with_judgment(void *ctx, struct bytes encrypted)
{
    const struct search_for_findings_in_docket *s = ctx;
    DEFER(findings_fini) struct findings        other = {0};
    TRY(decrypt_findings(s->dispute, encrypted, &other));
    if (findings_current_stage(s->dispute, &other) != FINDINGS_ENTERED) return GZ_OK;
    const struct findings own = *s->found;
    *s->found = other;
    other = own;
    return GZ_OK;
}

static enum gz_err load_docketed_findings(const struct case_dispute *c, struct findings *out)
{
    return judge_findings_each(c->court_case.desk.db, c->court_case.suit.id,
                               select_findings_entered_with_judgment,
                               &(struct search_for_findings_in_docket){c, out});
}

/* Reads the judge's findings. A judge who has moved to the appellate court no longer sees his own
 * draft findings from the first instance. */
enum gz_err findings_read(const struct case_dispute *c, struct findings *out)
{
    DEFER(buf_fini) struct buf        sealed = {0};
    const struct court_staff_context *d = &c->court_case.desk;
    if (staff_court_is_appeal_court_for(d, &c->court_case.suit)) {
        TRY(decrypt_findings(c, (struct bytes){0}, out));
        return load_docketed_findings(c, out);
    }
    const enum gz_err e =
        judge_findings_get(d->db, c->court_case.suit.id, bytes_str(d->user.name), &sealed);
    if (e != GZ_MISSING) TRY(e);
    return decrypt_findings(c, buf_bytes(&sealed), out);
}

enum gz_err findings_read_docketed_or_own_draft(const struct case_dispute *c, struct findings *out)
{
    TRY(findings_read(c, out));
    return findings_current_stage(c, out) == FINDINGS_DUE ? load_docketed_findings(c, out) : GZ_OK;
}

void findings_fini(struct findings *f)
{
    json_decref(f->by_issue);
    json_decref(f->by_repayment);
    json_decref(f->answers);
}

json_t *findings_json_for_issue(const struct findings *f, const struct disputed_issue *issue)
{
    return json_object_get(f->by_issue, issue->key);
}

/* In the order of enum balance_part. */
static const struct form_field balance_fields[BALANCE_PARTS] = {
    {"principal", "本金", TYPED_MONEY, true, .may_be_zero = true},
    {"interest", "利息", TYPED_MONEY, true, .may_be_zero = true},
    {"penalty_interest", "罚息", TYPED_MONEY, true, .may_be_zero = true},
    {"compound_interest", "复利", TYPED_MONEY, true, .may_be_zero = true}};

static struct opening_balance decode_found_balance(const json_t *stored)
{
    struct opening_balance found = {.on = json_member_date(stored, "balance_on")};
    for (size_t i = 0; i < BALANCE_PARTS; i++) {
        struct money sum;
        found.parts[i] = input_money_decode(json_member_bytes(stored, balance_fields[i].key), &sum)
                             ? money_fen(sum)
                             : BALANCE_AS_BOOKED;
    }
    return found;
}

/* A judge's finding on one issue. Its texts are as the judge typed them, or "". */
struct finding_form_input {
    /* The code of the finding's result, such as "proved", or "joint" for a liability. */
    const char                   *result;
    const char                   *reason, *rate, *penalty_rate, *costs;
    const json_t                 *repayments;
    bool                          refuses_compound;
    enum loan_acceleration_ruling acceleration;
    struct date                   accelerated_on, due_by;
    struct opening_balance        balance;
};

static enum loan_acceleration_ruling decode_acceleration_ruling(const json_t *stored)
{
    const char *ruling = json_member_str(stored, "acceleration");
    if (strcmp(ruling, "rejected") == 0) return ACCELERATION_REJECTED;
    return strcmp(ruling, "moved") == 0 ? ACCELERATION_MOVED : ACCELERATION_AS_CLAIMED;
}

static struct finding_form_input decode_finding(const json_t *stored)
{
    struct finding_form_input f = {.repayments = json_object_get(stored, "repayments"),
                                   .refuses_compound =
                                       json_member_is(stored, "compound", "refused"),
                                   .acceleration = decode_acceleration_ruling(stored),
                                   .accelerated_on = json_member_date(stored, "accelerated_on"),
                                   .due_by = json_member_date(stored, "due_by"),
                                   .balance = decode_found_balance(stored)};
    const struct {
        const char *key, **text;
    } texts[] = {{"result", &f.result},
                 {"text", &f.reason},
                 {"rate", &f.rate},
                 {"penalty_rate", &f.penalty_rate},
                 {"costs", &f.costs}};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        *texts[i].text = json_member_str(stored, texts[i].key);
    return f;
}

const char *finding_liability_code(enum liability liability)
{
    if (liability == LIABLE_UNNAMED) return NULL;
    return liability == LIABLE_COLLATERAL ? "limited" : liability_codes[liability];
}

struct issue_finding findings_decode_for_issue(const struct findings       *f,
                                               const struct disputed_issue *issue)
{
    const struct finding_form_input finding = decode_finding(findings_json_for_issue(f, issue));
    const char                     *code = finding.result;
    if (code[0] == 0) return (struct issue_finding){.reason = ""};
    if (issue->kind != ISSUE_LIABILITY)
        return (struct issue_finding){docket_outcome_from_name(code), .reason = finding.reason};
    const enum liability found =
        strcmp(code, "limited") == 0 ? LIABLE_COLLATERAL : liability_of_code(code);
    return (struct issue_finding){found == LIABLE_NONE ? RESULT_NOT_PROVED : RESULT_PROVED, found,
                                  finding.reason};
}

static enum gz_err store_findings(const struct case_dispute *c, const struct findings *f)
{
    DEFER(buf_fini) struct buf        sealed = {0};
    DEFER(json_unref) json_t         *stored = NULL;
    const struct court_staff_context *d = &c->court_case.desk;
    stored = JSON_OBJECT_OF(
        PUT("issues", json_incref(f->by_issue)), PUT("entered_with", f->entered_with),
        PUT("retrial", current_retrial(c)), PUT_IF_ANY("repayments", json_incref(f->by_repayment)),
        PUT_IF_ANY("answers", json_incref(f->answers)),
        PUT_IF(f->choices.are_chosen, "choices", encode_judgment_choices(f->choices)));
    if (stored == NULL) return GZ_MEMORY;
    TRY(case_encrypt_party_json(&c->court_case, SEAL_USE, 0, stored, &sealed));
    return judge_findings_set(d->db, c->court_case.suit.id, bytes_str(d->user.name),
                              buf_bytes(&sealed));
}

enum findings_stage findings_current_stage(const struct case_dispute *c, const struct findings *f)
{
    const struct docket_entry *decision = c->court_case.decoded.status.progress.decision;
    if (decision == NULL)
        return c->court_case.decoded.status.progress.state == COURT_ACCEPTED ? FINDINGS_DRAFT
                                                                             : FINDINGS_CLOSED;
    if (decision->code != DOCKET_DECISION || decision->result == RESULT_MEDIATION)
        return FINDINGS_CLOSED;
    /* The case system may report the same judgment twice. A later judgment entry counts as new only
     * if an appeal decision lies in between. */
    bool is_entered = false;
    DOCKET_EACH(e, &c->court_case.decoded.status.progress.docket) {
        if (e < decision && e->code == DOCKET_APPEAL_DECISION) is_entered = false;
        if (e->code == DOCKET_DECISION && e->index == f->entered_with) is_entered = true;
    }
    return is_entered ? FINDINGS_ENTERED : FINDINGS_DUE;
}

/* --- applying the amounts and rates in a judge's findings to the claim ------------------------ */

/* Adds the repayments, rates and costs in the judge's finding to *facts. Returns whether *facts now
 * holds any of them. */
static bool add_finding_figures_to_facts(struct finding_form_input      finding,
                                         struct judge_findings_of_fact *facts)
{
    const json_t *rows = finding.repayments;
    for (size_t i = 0; i < json_array_size(rows) && facts->repayments_n < TYPED_REPAYMENTS_MAX;
         i++) {
        const json_t         *row = json_array_get(rows, i);
        struct claim_payment *paid = &facts->repayments[facts->repayments_n];
        facts->repayments_n += input_date_decode(json_member_bytes(row, "on"), &paid->date) &&
                               input_money_decode(json_member_bytes(row, "amount"), &paid->amount);
    }
    facts->has_rate |= input_rate_decode(bytes_str(finding.rate), &facts->rate);
    facts->has_penalty_rate |=
        input_rate_decode(bytes_str(finding.penalty_rate), &facts->penalty_rate);
    facts->has_costs |= input_money_decode(bytes_str(finding.costs), &facts->costs);
    facts->refuses_compound |= finding.refuses_compound;
    if (finding.balance.on.year != 0) facts->balance = finding.balance;
    if (finding.acceleration != ACCELERATION_AS_CLAIMED) {
        facts->acceleration = finding.acceleration;
        facts->due_on =
            finding.acceleration == ACCELERATION_MOVED ? finding.accelerated_on : finding.due_by;
    }
    return facts->repayments_n > 0 || facts->has_rate || facts->has_penalty_rate ||
           facts->has_costs || facts->refuses_compound || facts->balance.on.year != 0 ||
           facts->acceleration != ACCELERATION_AS_CLAIMED;
}

/* Marks each undecided repayment as accepted or rejected, according to the judge's stored rulings.
 * A ruling is ignored if its repayment has since been reversed, corrected or already deducted. */
static void apply_repayment_rulings(const struct findings *f, struct recorded_repayments *recorded)
{
    POOL_EACH(r, *recorded) {
        const json_t *stored = json_object_get(f->by_repayment, r->key);
        if (stored == NULL || r->ruling == REPAYMENT_COUNTED) continue;
        const bool is_adopted = json_member_is(stored, "ruling", "adopt");
        r->ruling = is_adopted ? REPAYMENT_ADOPTED : REPAYMENT_DECLINED;
        r->reason = is_adopted ? NULL : json_member_str(stored, "text");
    }
}

/* An adopted record that may be a typed repayment waits until the judge says that they are two.
 * An older ruling lacks that answer, and stands. */
static void reopen_near_repayments(const struct findings *f, struct recorded_repayments *recorded,
                                   struct judge_findings_of_fact *facts)
{
    facts->repayments_n -= facts->adopted_n;
    facts->adopted_n = 0;
    POOL_EACH(r, *recorded) {
        if (r->ruling != REPAYMENT_ADOPTED) continue;
        if (near_repayments_find_typed(facts, r) != NULL &&
            json_is_false(
                json_object_get(json_object_get(f->by_repayment, r->key), "is_separate"))) {
            r->ruling = REPAYMENT_UNDECIDED;
            continue;
        }
        facts->repayments[facts->repayments_n++] = r->paid;
        facts->adopted_n++;
    }
}

/* If the judge rejects the claim for costs without naming a figure, no costs are awarded. If he
 * rejects the claim about the loan's term without naming a date, the loan is not accelerated. */
struct judge_findings_of_fact findings_to_calculation_inputs(const struct case_dispute  *c,
                                                             const struct findings      *f,
                                                             struct recorded_repayments *recorded)
{
    struct judge_findings_of_fact facts = {0};
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++) {
        (void)add_finding_figures_to_facts(decode_finding(findings_json_for_issue(f, issue)),
                                           &facts);
        if (findings_decode_for_issue(f, issue).result != RESULT_NOT_PROVED) continue;
        facts.has_costs |= issue_is_about_dispute_topic(issue, TOPIC_COSTS);
        if (issue_is_about_dispute_topic(issue, TOPIC_TERM) &&
            facts.acceleration == ACCELERATION_AS_CLAIMED)
            facts.acceleration = ACCELERATION_REJECTED;
    }
    const struct docket_entry *decision = c->court_case.decoded.status.progress.decision;
    apply_repayment_rulings(f, recorded);
    recorded_repayments_mark_small(recorded, decision != NULL ? decision->on : (struct date){0});
    recorded_repayments_adopt_small(recorded);
    repayments_merge_into_judge_findings(recorded, &facts);
    reopen_near_repayments(f, recorded, &facts);
    return facts;
}

/* --- validating the form for a finding -------------------------------------------------------- */

static enum gz_err validate_interest_rate_field(struct form_value *v)
{
    int64_t rate = 0;
    if (input_rate_decode(v->text, &rate)) return GZ_OK;
    return form_reject_value(v, "应为 0 至 100 的数字，最多六位小数，不带百分号，如 4.35");
}

static void read_amount_and_rate_fields_of_finding(struct form                 *form,
                                                   const struct disputed_issue *issue)
{
    static const struct form_field columns[] = {
        {"on", "还款日期", .type = TYPED_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
    static const struct form_choice compounds[] = {{"不予支持", "refused"}, {0}};
    static const struct form_choice accelerations[] = {
        {"改按其他日期", "moved"}, {"不予支持", "rejected"}, {0}};
    static const struct {
        enum loan_dispute_topic topic;
        struct form_field       field;
    } facts[] = {
        {TOPIC_REPAYMENT,
         {"repayments", "未计入的还款", TYPED_ROWS, true, .lines_max = TYPED_REPAYMENTS_MAX,
          .columns = columns}},
        {TOPIC_RATE, {"rate", "年利率", TYPED_TEXT, true, .check = validate_interest_rate_field}},
        {TOPIC_RATE,
         {"penalty_rate", "罚息年利率", TYPED_TEXT, true, .check = validate_interest_rate_field}},
        {TOPIC_RATE, {"compound", "复利", TYPED_CHOICE, true, .choices = compounds}},
        {TOPIC_TERM, {"acceleration", "提前到期", TYPED_CHOICE, true, .choices = accelerations}},
        {TOPIC_TERM, {"accelerated_on", "提前到期日", TYPED_DAY, .is_optional = true}},
        {TOPIC_TERM, {"due_by", "已到期各期计至", TYPED_DAY, .is_optional = true}},
        {TOPIC_SUM, {"balance_on", "余额日", TYPED_DAY, .is_optional = true}},
        {TOPIC_COSTS, {"costs", "支持的费用", TYPED_MONEY, true, .may_be_zero = true}},
    };
    for (size_t i = 0; i < COUNT_OF(facts); i++)
        if (issue_is_about_dispute_topic(issue, facts[i].topic))
            form_read_field(form, &facts[i].field);
    for (size_t i = 0; i < BALANCE_PARTS && issue_is_about_dispute_topic(issue, TOPIC_SUM); i++)
        form_read_field(form, &balance_fields[i]);
}

/* The balance names its day, because an amended claim may start from another one. */
static enum gz_err check_found_balance(const struct case_dispute *c, struct opening_balance found,
                                       struct buf *why)
{
    bool is_begun = found.on.year != 0;
    for (size_t i = 0; i < BALANCE_PARTS; i++) is_begun |= found.parts[i] != BALANCE_AS_BOOKED;
    if (!is_begun) return GZ_OK;
    if (!pleaded_facts_are_on_books(&c->court_case.decoded.filing))
        return refuse(why, GZ_MALFORMED, "本案不按账面余额起诉：请就还款、利率或提前到期作出认定");
    if (found.parts[BALANCE_PRINCIPAL] == BALANCE_AS_BOOKED ||
        found.parts[BALANCE_INTEREST] == BALANCE_AS_BOOKED)
        return refuse(why, GZ_MALFORMED, "认定余额的，“本金”和“利息”均须填写：没有的请填 0");
    return found.on.year != 0
               ? GZ_OK
               : refuse(why, GZ_MALFORMED, "“余额日”未填写：请填写原告账面余额的日期");
}

/* A judgment cannot award more than was claimed. LAW 民事诉讼法#13
 * This verifies the case's evidence, so call it before the transaction. */
static enum gz_err check_balance_within_books(const struct court_staff_context *d, int64_t suit_id,
                                              struct opening_balance found, struct buf *why)
{
    DEFER(dispute_fini) struct case_dispute              c = {0};
    DEFER(case_award_fini) struct case_award_calculation award = {0};
    if (found.on.year == 0) return GZ_OK;
    TRY(dispute_load(&c, d, suit_id));
    TRY(case_award_calculate(&c, &award));
    const struct opening_balance books = award.claim.books;
    for (size_t i = 0; i < BALANCE_PARTS && books.on.year != 0; i++) {
        if (found.parts[i] <= books.parts[i]) continue;
        TRY(buf_add_all(why, "认定的“", balance_fields[i].label, "”多于账面的 "));
        TRY(money_add_grouped(money_of_fen(books.parts[i]), why));
        return refuse(why, GZ_MALFORMED, " 元：判决不得超出诉讼请求，请核对金额");
    }
    return GZ_OK;
}

static enum gz_err check_figures_agree_with_judges_finding(struct finding_form_input finding,
                                                           struct buf               *why)
{
    if ((finding.acceleration == ACCELERATION_MOVED) != (finding.accelerated_on.year != 0))
        return refuse(why, GZ_MALFORMED, "提前到期改按其他日期的，须同时选择该项并填写提前到期日");
    if (finding.due_by.year != 0 && finding.acceleration != ACCELERATION_REJECTED)
        return refuse(why, GZ_MALFORMED, "“已到期各期计至”仅在不支持提前到期时填写：请清空该日期");
    if (strcmp(finding.result, "proved") == 0 &&
        add_finding_figures_to_facts(finding, &(struct judge_findings_of_fact){0}))
        return refuse(why, GZ_MALFORMED,
                      "对原告主张予以认定的，不能同时调整金额：请改选部分认定或不予认定");
    return GZ_OK;
}

static enum gz_err save_draft_finding(const struct case_dispute *c, struct findings *f,
                                      const json_t *request, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = request, .today = c->court_case.decoded.today};
    const struct disputed_issue *issue = NULL;
    for (size_t i = 0; i < c->issues_n; i++)
        if (json_member_is(request, "issue", c->issues[i].key)) issue = &c->issues[i];
    if (issue == NULL) return refuse(why, GZ_MALFORMED, "本案无此事项：请刷新页面后重试");
    if (json_member_is(request, "act", "clear")) {
        (void)json_object_del(f->by_issue, issue->key);
        return store_findings(c, f);
    }
    const bool is_liability = issue->kind == ISSUE_LIABILITY;
    form_read_field(&form, &(struct form_field){"result", "认定结果", TYPED_CHOICE,
                                                .choices = is_liability ? liabilities : results});
    const bool is_uncontested = json_member_is(form.values, "result", "proved") &&
                                dispute_combined_defendants_stance(c, issue) != DEFENCE_OBJECTS;
    form_read_field(&form, &(struct form_field){"text", "理由", TYPED_LONG,
                                                is_liability || is_uncontested, .max = REASON_MAX});
    read_amount_and_rate_fields_of_finding(&form, issue);
    TRY(form_finish_and_report_errors(&form, why));
    const struct finding_form_input finding = decode_finding(form.values);
    TRY(check_found_balance(c, finding.balance, why));
    TRY(check_figures_agree_with_judges_finding(finding, why));
    if (json_object_set(f->by_issue, issue->key, form.values) != 0) return GZ_MEMORY;
    return store_findings(c, f);
}

static enum gz_err check_repayment_undecided(const struct recorded_repayments *recorded,
                                             const char *key, struct buf *why)
{
    POOL_EACH(r, *recorded) {
        if (strcmp(r->key, key) != 0) continue;
        return r->ruling != REPAYMENT_COUNTED
                   ? GZ_OK
                   : refuse(why, GZ_CONFLICT, "该笔还款已计入重算的金额，无须另行采纳");
    }
    return refuse(why, GZ_CONFLICT, "原告的记录中没有该笔还款，或已被冲正、更正：请刷新页面");
}

/* Applies the judge's request to adopt or decline some of the loan's recorded repayments, or to
 * take such a ruling back. */
static enum gz_err rule_on_repayments(const struct recorded_repayments *recorded,
                                      struct findings *f, const json_t *request, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = request};
    const json_t                *keys = json_object_get(request, "keys");
    const char                  *act = json_member_str(request, "act");
    const bool                   reopens = strcmp(act, "reopen") == 0;
    const bool                   is_separate = json_member_bool(request, "is_separate");
    size_t                       texts = 0;
    JSON_EACH(key, keys) texts += json_is_string(key);
    if (texts == 0 || texts != json_array_size(keys) || texts > RECORDS_LISTED_MAX)
        return refusef(why, GZ_MALFORMED, "请选择 1 至 %d 笔还款（keys）", RECORDS_LISTED_MAX);
    if (strcmp(act, "decline") == 0)
        form_read_field(&form, &(struct form_field){"text", "理由", TYPED_LONG, .max = REASON_MAX});
    TRY(form_finish_and_report_errors(&form, why));
    if (f->by_repayment == NULL) TRY(json_assign_or_fail_if_null(&f->by_repayment, json_object()));
    JSON_EACH(item, keys) {
        const char *key = json_string_value(item);
        (void)json_object_del(f->by_repayment, key);
        if (reopens) continue;
        TRY(check_repayment_undecided(recorded, key, why));
        TRY(json_put(
            f->by_repayment, key,
            JSON_OBJECT_OF(PUT("ruling", act), PUT("is_separate", is_separate),
                           PUT_IF_ANY("text", json_member_as_const(form.values, "text")))));
    }
    return GZ_OK;
}

/* --- entering the findings in the docket ------------------------------------------------------ */

static enum gz_err describe_acceleration(const struct judge_findings_of_fact *facts,
                                         struct buf                          *out)
{
    const struct chinese_date day = date_in_chinese(facts->due_on);
    if (facts->acceleration == ACCELERATION_AS_CLAIMED) return GZ_OK;
    if (facts->acceleration == ACCELERATION_MOVED)
        return buf_add_all(out, "。借款于", day.text, "提前到期");
    TRY(buf_add_str(out, "。提前到期不予支持"));
    return facts->due_on.year == 0 ? GZ_OK : buf_add_all(out, "，已到期各期计至", day.text);
}

static enum gz_err describe_found_balance(struct opening_balance found, struct buf *out)
{
    if (found.on.year == 0) return GZ_OK;
    TRY(buf_add_all(out, "。认定截至", date_in_chinese(found.on).text, "尚欠"));
    for (size_t i = 0; i < BALANCE_PARTS; i++) {
        if (found.parts[i] == BALANCE_AS_BOOKED) continue;
        TRY(buf_add_all(out, i == 0 ? "" : "、", balance_fields[i].label, " "));
        TRY(money_add_grouped(money_of_fen(found.parts[i]), out));
        TRY(buf_add_str(out, " 元"));
    }
    return GZ_OK;
}

static enum gz_err describe_figures_in_judges_finding(struct finding_form_input finding,
                                                      struct buf               *out)
{
    struct judge_findings_of_fact facts = {0};
    (void)add_finding_figures_to_facts(finding, &facts);
    for (size_t i = 0; i < facts.repayments_n; i++) {
        TRY(buf_add_str(out, "。另认定"));
        TRY(date_append_in_chinese(facts.repayments[i].date, out));
        TRY(buf_add_str(out, "还款 "));
        TRY(money_add_grouped(facts.repayments[i].amount, out));
        TRY(buf_add_str(out, " 元"));
    }
    if (facts.has_rate) TRY(buf_add_all(out, "。年利率按 ", finding.rate, "% 计算"));
    if (facts.has_penalty_rate)
        TRY(buf_add_all(out, "。罚息年利率按 ", finding.penalty_rate, "% 计算"));
    if (facts.refuses_compound) TRY(buf_add_str(out, "。复利不予支持"));
    TRY(describe_acceleration(&facts, out));
    TRY(describe_found_balance(facts.balance, out));
    if (!facts.has_costs) return GZ_OK;
    TRY(buf_add_str(out, "。支持实现债权的费用 "));
    TRY(money_add_grouped(facts.costs, out));
    return buf_add_str(out, " 元");
}

static enum gz_err describe_judge_finding(const struct disputed_issue *issue,
                                          struct finding_form_input finding, struct buf *out)
{
    const char *reason = finding.reason;
    if (issue->kind == ISSUE_EVIDENCE_ITEM) TRY(buf_add_str(out, issue->title));
    if (issue->kind == ISSUE_TOPIC) TRY(buf_add_all(out, "原告关于", issue->title, "的主张"));
    if (strcmp(finding.result, "none") == 0) TRY(buf_add_str(out, "原告对该被告的主张。"));
    for (const struct form_choice *one = liabilities; one->word != NULL; one++)
        if (strcmp(finding.result, one->code) == 0) TRY(buf_add_all(out, "该被告", one->word));
    TRY(describe_figures_in_judges_finding(finding, out));
    return reason[0] == 0 ? GZ_OK : buf_add_all(out, "。理由：", reason);
}

static json_t *finding_entry_fields(const struct disputed_issue *issue,
                                    struct finding_form_input    finding)
{
    const char *result = finding.result;
    if (issue->kind == ISSUE_LIABILITY)
        return json_pack("{s:s, s:i}", "result",
                         strcmp(result, "none") == 0 ? "not_proved" : "proved", "party",
                         issue->number);
    if (issue->kind == ISSUE_EVIDENCE_ITEM)
        return json_pack("{s:s, s:[i]}", "result", result, "items", issue->number);
    json_t *rows = json_array();
    for (size_t i = 0; i < issue->rows_n; i++)
        (void)json_array_append_new(rows, json_string(defence_rows[issue->rows[i]].key));
    return json_pack("{s:s, s:o}", "result", result, "rows", rows);
}

static enum gz_err add_finding_docket_entry(struct case_with_defendants *c, json_t *fields,
                                            struct buf *text)
{
    TRY(json_put(fields, DOCKET_ENTERED, json_true()));
    TRY(merged_filing_mask_parties(&c->desk, &c->suit, c->decoded.filing.stored, text));
    TRY(buf_add_byte(text, 0));
    /* Each finding gets a different timestamp, one millisecond apart, because a request to strike
     * out a docket entry identifies that entry by its timestamp. */
    c->desk.now = court_time_of_ms(time_to_ms(c->desk.now) + 1);
    const struct docket_entry_draft entry = {.by = BY_JUDGE,
                                             .code = docket_code_name(DOCKET_FINDING),
                                             .at = c->desk.now,
                                             .text = (const char *)text->p,
                                             .extra_fields = fields};
    TRY(filing_status_apply_change(&c->suit, c->decoded.status.stored, &entry));
    return staff_action_write_to_audit_log(&c->desk, &c->suit, entry.code, (struct bytes){0});
}

static enum gz_err add_finding_to_docket(struct case_with_defendants *c,
                                         const struct disputed_issue *issue,
                                         struct finding_form_input    finding)
{
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *members = finding_entry_fields(issue, finding);
    TRY(describe_judge_finding(issue, finding, &text));
    return add_finding_docket_entry(c, members, &text);
}

/* Adds one docket entry that lists the recorded repayments which the judge has accepted, or
 * rejected, according to `ruling`. Repayments that his written findings already list are
 * skipped. */
static enum gz_err add_repayments_with_ruling_to_docket(struct case_with_defendants      *c,
                                                        const struct recorded_repayments *recorded,
                                                        enum judge_ruling_on_repayment    ruling)
{
    DEFER(buf_fini) struct buf text = {0};
    const char                *result = ruling == REPAYMENT_ADOPTED ? "proved" : "not_proved";
    DEFER(json_unref) json_t  *members = JSON_OBJECT_OF(PUT("result", result));
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct recorded_repayments    payments = recorded_repayments_join(recorded, &pool);
    size_t                              n = 0;
    TRY(pool_check_for_failed_allocation(&pool));
    POOL_EACH(r, payments) {
        const bool is_ruled = r->ruling == ruling && !r->is_adopted_unasked;
        if (!is_ruled || r->is_entered_by_judge || ++n > TYPED_REPAYMENTS_MAX) continue;
        TRY(buf_add_all(&text, n == 1 ? "原告的记录所载的" : "、",
                        date_in_chinese(r->paid.date).text, "还款 "));
        TRY(money_add_grouped(r->paid.amount, &text));
        TRY(buf_add_str(&text, " 元"));
    }
    if (n > TYPED_REPAYMENTS_MAX) TRY(buf_addf(&text, "等 %zu 笔", n));
    return n == 0 ? GZ_OK : add_finding_docket_entry(c, members, &text);
}

static bool may_enter_findings(const struct case_dispute *c, const struct findings *f)
{
    return findings_current_stage(c, f) == FINDINGS_DUE &&
           (json_object_size(f->by_issue) + json_object_size(f->by_repayment) > 0 ||
            f->choices.are_chosen);
}

static enum gz_err add_all_findings_to_docket(struct case_dispute *c, struct findings *f)
{
    DEFER(suit_comparison_fini) struct suit_evidence_comparison_result compared = {0};
    struct recorded_repayments *recorded = &compared.outcome.repayment_review.repayments;
    if (json_object_size(f->by_repayment) > 0)
        TRY(suit_comparison_compute(&c->court_case.decoded, &compared));
    (void)findings_to_calculation_inputs(c, f, recorded);
    for (size_t i = 0; i < c->issues_n; i++) {
        const json_t *finding = findings_json_for_issue(f, &c->issues[i]);
        if (finding != NULL)
            TRY(add_finding_to_docket(&c->court_case, &c->issues[i], decode_finding(finding)));
    }
    TRY(add_repayments_with_ruling_to_docket(&c->court_case, recorded, REPAYMENT_ADOPTED));
    TRY(add_repayments_with_ruling_to_docket(&c->court_case, recorded, REPAYMENT_DECLINED));
    f->entered_with = c->court_case.decoded.status.progress.decision->index;
    TRY(store_findings(c, f));
    return filing_row_update(c->court_case.desk.db, &c->court_case.suit);
}

enum gz_err findings_enter_in_docket(const struct court_staff_context *d, struct filing_row *suit)
{
    DEFER(buf_fini) struct buf              sealed = {0};
    DEFER(dispute_fini) struct case_dispute c = {0};
    DEFER(findings_fini) struct findings    f = {0};
    const enum gz_err e = judge_findings_get(d->db, suit->id, bytes_str(d->user.name), &sealed);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(dispute_load(&c, d, suit->id));
    TRY(findings_read(&c, &f));
    if (!may_enter_findings(&c, &f)) return GZ_OK;
    TRY(add_all_findings_to_docket(&c, &f));
    return filing_row_get_by_id(d->db, suit->id, suit);
}

static enum gz_err enter_findings_in_docket_after_judgment(struct case_dispute *c,
                                                           struct findings *f, struct buf *why)
{
    const struct court_staff_context *d = &c->court_case.desk;
    if (!may_enter_findings(c, f))
        return refuse(why, GZ_CONFLICT, "认定随判决登记：请先保存认定并登记判决");
    if (case_is_assigned_to_other_judge(d, &c->court_case.decoded.status.progress.docket))
        return refuse(why, GZ_DENIED, "认定须由承办法官登记");
    TRY(add_all_findings_to_docket(c, f));
    return status_webhook_enqueue_for_filing(d->db, &c->court_case.suit, d->now);
}

static enum gz_err read_editable_findings(const struct case_dispute *c, struct findings *out,
                                          struct buf *why)
{
    TRY(findings_read(c, out));
    if (findings_current_stage(c, out) == FINDINGS_ENTERED)
        return refuse(why, GZ_CONFLICT, "认定已随判决登记：如有错误，请在流程记录中撤销后补录");
    if (findings_current_stage(c, out) == FINDINGS_CLOSED)
        return refuse(why, GZ_CONFLICT, "本案尚未立案或已终结，不能作出认定");
    return GZ_OK;
}

enum gz_err findings_store_judgment_choices(const struct court_staff_context *d, int64_t suit_id,
                                            struct judge_payment_and_fee_choices choices,
                                            json_t *answers, struct buf *why)
{
    DEFER(dispute_fini) struct case_dispute c = {0};
    DEFER(findings_fini) struct findings    f = {0};
    DB_BEGIN(d->db);
    TRY(dispute_load(&c, d, suit_id));
    TRY(read_editable_findings(&c, &f, why));
    f.choices = choices;
    json_decref(f.answers);
    f.answers = json_incref(answers);
    TRY(store_findings(&c, &f));
    return db_commit(d->db);
}

/* Stores a judge's rulings on recorded repayments. The repayments are read before the transaction
 * begins, so a ruling on a repayment that changes meanwhile has no effect. */
static enum gz_err store_judges_rulings_on_repayments(const struct court_staff_context *d,
                                                      int64_t suit_id, const json_t *request,
                                                      struct buf *why)
{
    DEFER(dispute_fini) struct case_dispute                            before = {0}, c = {0};
    DEFER(findings_fini) struct findings                               f = {0};
    DEFER(suit_comparison_fini) struct suit_evidence_comparison_result compared = {0};
    struct recorded_repayments *recorded = &compared.outcome.repayment_review.repayments;
    TRY(dispute_load(&before, d, suit_id));
    TRY(suit_comparison_compute(&before.court_case.decoded, &compared));
    DB_BEGIN(d->db);
    TRY(dispute_load(&c, d, suit_id));
    TRY(read_editable_findings(&c, &f, why));
    TRY(rule_on_repayments(recorded, &f, request, why));
    TRY(store_findings(&c, &f));
    return db_commit(d->db);
}

enum gz_err findings_handle_judges_request(const struct court_staff_context *d, int64_t suit_id,
                                           const json_t *request, struct buf *why)
{
    DEFER(dispute_fini) struct case_dispute c = {0};
    DEFER(findings_fini) struct findings    f = {0};
    const struct bytes                      act = json_member_bytes(request, "act");
    const bool                              enters = bytes_eq(act, BYTES_LIT("enter"));
    if (spaced_list_contains_word(BYTES_LIT("adopt decline reopen"), act))
        return store_judges_rulings_on_repayments(d, suit_id, request, why);
    if (!spaced_list_contains_word(BYTES_LIT("enter save clear"), act))
        return refuse(why, GZ_MALFORMED, "不支持该操作");
    TRY(check_balance_within_books(d, suit_id, decode_found_balance(request), why));
    DB_BEGIN(d->db);
    TRY(dispute_load(&c, d, suit_id));
    TRY(read_editable_findings(&c, &f, why));
    TRY(enters ? enter_findings_in_docket_after_judgment(&c, &f, why)
               : save_draft_finding(&c, &f, request, why));
    TRY(db_commit(d->db));
    if (enters) d->court->changed(d->court->ctx);
    return GZ_OK;
}
