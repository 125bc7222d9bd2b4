/* Answers the officer's form for an operative part as its page does (OperativePartForm.vue). No
 * other C test knows the shape of that request. */
#pragma once
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "app/litigation/judged/officer_form.h"
#include "check.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Among the typed values: the officer presses 全部支持 or 与和解方案相同. */
#define AS_STATED "'by_statement':'1'"
/* Among the typed values: he gives no reason, and answers no question, that the test does not. */
#define ONLY_TYPED "'only_typed':'1'"

static inline void offer_answer(json_t *answers, const char *key, const char *text)
{
    if (json_object_get(answers, key) == NULL) json_member_set(answers, key, bytes_str(text));
}

/* The paper of a test grants what was claimed, as far as the test types nothing else. */
static inline json_t *answers_as_claimed(const struct filed_claim *claim)
{
    json_t *answers = filed_claim_encode(claim);
    if (claim->has_rates) offer_answer(answers, "runs", "按合同约定");
    POOL_EACH(sued, claim->liable) {
        const int number = (int)(sued - claim->liable.all) + 1;
        offer_answer(answers, operative_part_form_key("liable", number).key,
                     liability_labels[sued->liability]);
        if (sued->max_liability != NULL)
            offer_answer(answers, operative_part_form_key("max", number).key, sued->max_liability);
    }
    for (int item = 1; (size_t)item <= claim->collateral.n; item++)
        offer_answer(answers, operative_part_form_key("priority", item).key, "支持");
    return answers;
}

static inline bool is_field_shown(const json_t *field, const json_t *answers)
{
    const json_t *when = json_object_get(field, "when"), *values = json_object_get(when, "is");
    const char *answer = when == NULL ? "" : json_member_str(answers, json_member_str(when, "key"));
    JSON_EACH(value, values)
        if (strcmp(json_string_value(value), answer) == 0) return true;
    return when == NULL || (json_array_size(values) == 0 && answer[0] != 0);
}

static inline void add_offered_values(struct officer_form *f, json_t *answers)
{
    DEFER(json_unref) json_t *opened = officer_form_json(f, NULL);
    DEFER(json_unref) json_t *claimed = answers_as_claimed(&f->suit->debt->claim);
    const bool is_by_hand = f->earlier == NULL && !paper_form_is_readable(&f->beside.form);
    JSON_EACH(field, json_object_get(opened, "fields")) {
        const char *key = json_member_str(field, "key"), *known = json_member_str(field, "known");
        const bool  is_unclaimed =
            strcmp(key, "days") == 0 && f->beside.definition.document_kind == DECIDED_BY_SETTLEMENT;
        if (known[0] == 0 && is_by_hand && f->statement == NULL && !is_unclaimed)
            known = json_member_str(claimed, key);
        if (is_field_shown(field, answers)) offer_answer(answers, key, known);
    }
}

/* He stands by what he typed, and his paper has none of the rarer orders. */
static inline void answer_questions(struct officer_form *f, json_t *answers)
{
    static const char *const  plain[][2] = {{"runs_until", "实际清偿之日"},
                                            {"fee_bearers", "各被告"},
                                            {"recourse", "不分先后"},
                                            {"day_base", "360"}};
    DEFER(json_unref) json_t *checked = officer_form_json(f, answers);
    const char               *key;
    json_t                   *field;
    json_object_foreach(json_object_get(json_object_get(checked, "paper_form"), "fields"), key,
                        field) {
        const char *answer = "0";
        for (size_t i = 0; i < COUNT_OF(plain); i++)
            if (strcmp(plain[i][0], key) == 0) answer = plain[i][1];
        if (json_member_bool(field, "is_needed")) offer_answer(answers, key, answer);
    }
    DEFER(json_unref) json_t *asked = officer_form_json(f, answers);
    JSON_EACH(one, json_path_get(asked, "paper_form/sentences"))
        offer_answer(answers, json_member_str(one, "key"), "held");
    JSON_EACH(one, json_path_get(asked, "paper_form/reasons"))
        offer_answer(answers, json_member_str(one, "key"), "已核对原件");
}

/* The paper has deducted no payment that the claim lacks, unless the test says so. */
static inline void answer_deduction(struct officer_form *f, json_t *answers)
{
    DEFER(json_unref) json_t *shown = officer_form_json(f, answers);
    json_t                   *with = json_path_get(shown, "deduction/with");
    if (with == NULL) return;
    offer_answer(answers, "deduction", "not_deducted");
    assert_int_equal(json_object_update_missing(answers, with), 0);
}

/* Adds to the typed `answers`, which are x->form, all else that the page would send for this step.
 * It leaves the answers of other forms alone. */
static inline void answer_officer_form(const struct judgment_entry_request *x,
                                       enum gz_err (*step)(struct judgment_entry_request *),
                                       json_t *answers)
{
    DEFER(officer_form_fini) struct officer_form f = {0};
    DEFER(buf_fini) struct buf                   papers = {0};
    if (step != enter_judgment && step != enter_court_settlement) return;
    assert_ok(officer_form_open(
        &x->suit, step == enter_judgment ? DECIDED_BY_JUDGMENT : DECIDED_BY_SETTLEMENT, &f,
        x->why));
    if (json_object_get(answers, "by_statement") != NULL) assert_non_null(f.statement);
    add_offered_values(&f, answers);
    if (json_object_del(answers, "only_typed") != 0) answer_questions(&f, answers);
    answer_deduction(&f, answers);
    assert_ok(officer_form_add_paper_names(&x->suit, x->by.who->name, &papers));
    assert_ok(buf_add_byte(&papers, 0));
    offer_answer(answers, "papers", (const char *)papers.p);
    offer_answer(answers, "operative", court_operative_part_digest(x->suit.debt->suit));
}

/* Stores the current part again, with members as an older release wrote them. Null deletes one. */
static inline enum gz_err enter_as_older_release(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry =
        json_deep_copy(judgment_current_operative_part(x->suit.history, x->suit.reference)->stored);
    const char *key;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)x->form, key, value)
        assert_int_equal(json_is_null(value) ? json_object_del(entry, key)
                                             : json_object_set(entry, key, value),
                         0);
    return store_judgment_record(
        x, entry,
        (struct judgment_record_and_audit_labels){"part", "登记判项", "judgment_entered", x});
}
