#include "app/litigation/import/ledger_assignment.h"

#include <stdlib.h>

#include "app/form/input_form.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const struct form_choice borrower_choices[] = {
    {"是本案的借款人（台账的名称或号码有误）", "own"}, {"是另一笔贷款的借款人", "other"}, {0}};
static const struct form_choice note_choices[] = {
    {"属于本案", "own"}, {"属于另一笔贷款", "other"}, {0}};

static void define_form(const struct loan_history *h, struct form *form)
{
    POOL_EACH(q, h->built->ledger_questions) {
        DEFER(json_unref) json_t *label =
            json_sprintf("%s %s", q->is_note ? "借据" : "借款人", q->subject);
        const struct form_field f = {q->key, json_string_value(label), TYPED_CHOICE,
                                     .choices = q->is_note ? note_choices : borrower_choices};
        if (label == NULL) form->failure = GZ_MEMORY;
        else
            form_declare_and_read_field(form, &f,
                                        q->answer == ASSIGNED_NOT_YET
                                            ? NULL
                                            : f.choices[q->answer == ASSIGNED_ELSEWHERE].word);
    }
    form_declare_and_read_field(
        form, &(struct form_field){"reason", "理由", .hint = "例如：已对照合同原件和判决书。"},
        NULL);
}

json_t *ledger_assignment_fields(const struct loan_history *h)
{
    DEFER(form_fini) struct form form = {0};
    define_form(h, &form);
    return json_incref(form.fields);
}

/* A loan without another borrower has no other notes. */
static enum gz_err encode_answers(const struct loan_history *h, const struct form *form,
                                  json_t *answers, struct buf *why)
{
    bool has_other_borrower = false;
    POOL_EACH(q, h->built->ledger_questions) {
        const bool is_own = json_member_is(form->values, q->key, "own");
        has_other_borrower |= !q->is_note && !is_own;
        if (q->is_note && !is_own && !has_other_borrower)
            return refuse(
                why, GZ_MALFORMED,
                "借款人均属于本案，借据却属于另一笔贷款：请核对；个别记录有误的，请更正该记录");
        TRY(json_put(answers, q->key, json_boolean(is_own)));
    }
    return GZ_OK;
}

static json_t *copy_of_ledger(const struct loan_facts *f)
{
    static const char *const     copied[] = {"borrower.name", "lender", "sub_branch", "parties"};
    const struct voucher_record *ledger = loan_newest_record_of_kind(f, LEDGER_KIND, 0);
    json_t                      *fields = json_object();
    for (size_t i = 0; i < COUNT_OF(copied); i++)
        json_member_set(fields, copied[i], loan_field_value(f, ledger, copied[i]));
    return fields;
}

enum gz_err ledger_assignment_record(struct deadline_action_request *x)
{
    const struct loan_history   *h = x->deadlines->history;
    DEFER(form_fini) struct form form = {.body = x->input};
    const struct loan_facts     *f = &x->deadlines->facts;
    DEFER(json_unref) json_t    *answers = json_object();
    if (h->built->ledger_questions.n == 0)
        return refuse(x->why, GZ_CONFLICT, "该笔贷款的记录与台账没有冲突：请刷新页面");
    define_form(h, &form);
    TRY(form_finish_and_report_errors(&form, x->why));
    TRY(encode_answers(h, &form, answers, x->why));
    DEFER(json_unref) json_t *fields = copy_of_ledger(f);
    char                     *text = json_dumps(answers, JSON_COMPACT);
    const enum gz_err         e = json_put(fields, "assignment", json_string(text));
    free(text);
    TRY(e);
    TRY(json_put(fields, "reason", json_incref(json_object_get(form.values, "reason"))));
    const struct manual_loan_record record = {f->matter_id, LEDGER_KIND, .fields = fields};
    return enter_loan_record_by_hand(&x->context, &record, x->record, x->why);
}
