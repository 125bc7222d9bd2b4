#include "app/litigation/judged/payment_source.h"

#include <string.h>

#include "app/litigation/deadline/property_naming.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/property_fields.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define NEW_SEIZURE       "seizure"
#define NEW_SEIZURE_LABEL "尚未登记的扣划"
#define NEW_RULING        "ruling"
#define NEW_RULING_LABEL  "尚未登记的成交裁定"
#define OTHER_LABEL       "其他"
#define DAY_LABEL         "划拨或成交裁定日"
#define ASK(form, known, ...)                                                                      \
    form_declare_and_read_field(form, &(struct form_field){__VA_ARGS__, .is_optional = true}, known)

static bool lacks_ruling(const struct property_measure *m)
{
    return property_measure_is_listing(m) && !date_is_known(m->ruled_on);
}

/* A value in kind that is entered already leaves nothing to choose. */
static bool needs_choice(struct property_picks picks)
{
    POOL_EACH(one, picks)
        if (one->measure->kind != MEASURE_IN_KIND || !one->measure->is_paid) return true;
    return false;
}

static const char *key_of_owner(const struct loan_history *h, const struct property_measure *m)
{
    const char *owner = m == NULL ? "" : property_measure_owner(case_property_list(h), m);
    return owner[0] == 0 ? NULL : loan_history_find_party_key(h, bytes_str(owner));
}

bool payment_source_names_payer(const struct loan_history *h, const struct judgment_entry *e)
{
    return key_of_owner(h, property_measure_by_id(case_property_list(h), e->source)) != NULL;
}

/* --- the fields ------------------------------------------------------------------------------- */

/* Sets a member of the field that was declared last, and takes over `value`. */
static void amend_field(struct form *form, const char *member, json_t *value)
{
    json_object_set_new(json_array_get(form->fields, json_array_size(form->fields) - 1), member,
                        value);
}

/* Takes over `labels`. */
static json_t *if_source_is(json_t *labels)
{
    return json_pack("{s:s, s:o}", "key", "source", "is", labels);
}

/* Returns the labels of the sales without a ruling: those of one thing, or all if it is NULL. */
static json_t *list_unruled(const struct payment_source_form *of, struct property_picks picks,
                            const struct property *row)
{
    json_t *labels = json_array();
    POOL_EACH(one, picks)
        if (lacks_ruling(one->measure) &&
            (row == NULL ||
             property_by_row(case_property_list(of->history), one->measure->row) == row))
            json_array_append_new(labels, json_string(one->label));
    return labels;
}

static void declare_source(struct form *form, const struct payment_source_form *of,
                           struct property_picks picks, struct memory_pool *pool)
{
    struct form_choice *choices = pool_alloc(pool, (picks.n + 4) * sizeof *choices);
    const char         *own = of->old == NULL ? "" : of->old->source, *known = NULL;
    size_t              n = 0;
    if (choices == NULL) return;
    POOL_EACH(one, picks) choices[n++] = (struct form_choice){one->label, one->id};
    if (of->kinds & PICK_SOURCES) {
        choices[n++] = (struct form_choice){NEW_SEIZURE_LABEL, NEW_SEIZURE};
        choices[n++] = (struct form_choice){NEW_RULING_LABEL, NEW_RULING};
    }
    choices[n++] = (struct form_choice){OTHER_LABEL, PAYMENT_SOURCE_OTHER};
    for (size_t i = 0; i < n; i++)
        if (strcmp(choices[i].code, own) == 0) known = choices[i].word;
    ASK(form, known, "source", "款项来源", TYPED_CHOICE, .choices = choices, .when = of->when,
        .hint = "利息计至扣划或成交裁定之日，财产的所有人即付款人。",
        .error_message = "已有变更：请刷新页面后重新选择");
    if (of->old == NULL && needs_choice(picks)) amend_field(form, "optional", json_false());
}

static void declare_new_thing(struct form *form, const struct payment_source_form *of,
                              struct memory_pool *pool)
{
    static const struct form_field_display_condition if_new = {
        "source", {NEW_SEIZURE_LABEL, NEW_RULING_LABEL}};
    const struct property_picks things =
        property_picks_list(of->history, PICK_THINGS, of->today, pool);
    struct form_choice *choices = pool_alloc(pool, (things.n + 2) * sizeof *choices);
    if (choices == NULL) return;
    POOL_EACH(one, things) choices[one - things.all] = (struct form_choice){one->label, one->id};
    choices[things.n] = (struct form_choice){PICK_NEW_LABEL, PICK_NEW};
    if (things.n > 0)
        ASK(form, NULL, "pick", PICK_LABEL, TYPED_CHOICE, .choices = choices, .when = &if_new);
    ASK(form, NULL, "thing", "财产", TYPED_TEXT, .max = ENTERED_TEXT_MAX, .when = &if_new,
        .hint = "尚未登记的财产，请填写名称。");
}

static void declare_day(struct form *form, const struct payment_source_form *of,
                        struct property_picks picks)
{
    const bool is_own_day =
        of->old != NULL && date_is_known(of->old->seized_on) &&
        property_measure_by_id(case_property_list(of->history), of->old->source) == NULL;
    ASK(form, is_own_day ? iso_date_text_of(of->old->seized_on).text : NULL, "seized_on", DAY_LABEL,
        TYPED_DAY, .when = of->when, .hint = "该笔款项的利息计至该日。成交的，填裁定生效日。");
    amend_field(form, "needed_when",
                if_source_is(json_pack("[s, s]", NEW_SEIZURE_LABEL, NEW_RULING_LABEL)));
    if (of->old == NULL && !needs_choice(picks)) return;
    json_t *labels = list_unruled(of, picks, NULL);
    json_array_append_new(labels, json_string(NEW_SEIZURE_LABEL));
    json_array_append_new(labels, json_string(NEW_RULING_LABEL));
    json_array_append_new(labels, json_string(OTHER_LABEL));
    if (of->old != NULL) json_array_append_new(labels, json_string(""));
    amend_field(form, "when", if_source_is(labels));
}

static void declare_ruling(struct form *form, const struct payment_source_form *of,
                           struct property_picks picks)
{
    json_t *labels = list_unruled(of, picks, NULL);
    json_array_append_new(labels, json_string(NEW_RULING_LABEL));
    ASK(form, NULL, "extent", EXTENT_LABEL, TYPED_CHOICE,
        .choices = FORM_CHOICES({EXTENT_WHOLE, NULL}, {EXTENT_PART, NULL}),
        .hint = "尚未收到成交裁定的，日期和范围留空，欠款暂停计算。");
    amend_field(form, "when", if_source_is(labels));
    amend_field(form, "needed_when", json_pack("{s:s, s:[]}", "key", "seized_on", "is"));
    POOL_EACH(row, case_property_list(of->history)->rows) {
        json_t                   *sales = list_unruled(of, picks, row);
        const bool                is_on_sale = json_array_size(sales) > 0;
        DEFER(json_unref) json_t *when = if_source_is(sales);
        if (is_on_sale) property_naming_declare_ends(form, of->history, row, "", when);
    }
}

/* No operative part says whether a guarantor's own mortgage shares his limit, so staff do. */
static bool is_security_of_guarantor(const struct loan_history *h, const struct property_measure *m)
{
    const struct property *row = property_by_row(case_property_list(h), m->row);
    const char            *key = key_of_owner(h, m);
    return row != NULL && row->security != PROPERTY_UNSECURED && key != NULL &&
           loan_history_party_by_key(h, key)->is_guarantor;
}

static void declare_limit(struct form *form, const struct payment_source_form *of,
                          struct property_picks picks)
{
    DEFER(json_unref) json_t *labels = json_array();
    POOL_EACH(one, picks)
        if (is_security_of_guarantor(of->history, one->measure))
            json_array_append_new(labels, json_string(one->label));
    if (json_array_size(labels) == 0) return;
    ASK(form, of->old != NULL && of->old->has_one_limit ? ONE_LIMIT_WORD : ONE_LIMIT_NO,
        "one_limit", "保证限额", TYPED_CHOICE,
        .choices = FORM_CHOICES({ONE_LIMIT_NO, ""}, {ONE_LIMIT_WORD, NULL}),
        .hint = "担保物的价款不占用其所有人的保证限额；文书规定两者共用一个限额的，选择计入。");
    amend_field(form, "when", if_source_is(json_incref(labels)));
}

void payment_source_declare_fields(struct form *form, struct payment_source_form of)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct property_picks picks = property_picks_list(of.history, of.kinds, of.today, &pool);
    declare_source(form, &of, picks, &pool);
    if (of.kinds & PICK_SOURCES) {
        declare_new_thing(form, &of, &pool);
        declare_day(form, &of, picks);
        declare_ruling(form, &of, picks);
    }
    declare_limit(form, &of, picks);
    if (pool.has_failed) form->failure = GZ_MEMORY;
}

/* --- what the payment stores ------------------------------------------------------------------ */

struct sourced_payment {
    const struct payment_source_form *of;
    json_t                           *entry;
    struct judgment_entry             paid;
    struct buf                       *why;
};

/* What a payment takes from its source. */
struct source_copy {
    const char *measure, *thing, *owner;
    struct date day;
};

static enum gz_err store_copy(const struct sourced_payment *x, struct source_copy from)
{
    const struct loan_history *h = x->of->history;
    const char                *owner =
        from.owner[0] == 0 ? NULL : loan_history_find_party_key(h, bytes_str(from.owner));
    const char *typed = loan_history_find_party_key(h, bytes_str(x->paid.party_name));
    if (owner != NULL && x->paid.party_name[0] != 0 && typed != NULL && strcmp(owner, typed) != 0)
        return refuse_all(x->why, GZ_MALFORMED, "所选款项来源是", from.owner,
                          "的财产，与所选的付款人不同：请核对，或不选付款人");
    if (owner != NULL)
        TRY(json_put(x->entry, "party.name",
                     json_string(loan_history_party_by_key(h, owner)->label)));
    TRY(json_put(x->entry, "seized_on", json_string(iso_date_text_of(from.day).text)));
    TRY(json_put(x->entry, "source_thing", json_string(from.thing)));
    return json_put(x->entry, "source", json_string(from.measure));
}

/* `sale` is the sale that the ruling confirms, or NULL for a new seizure or sale. */
static enum gz_err make_event(const struct sourced_payment *x, const char *suit,
                              const struct property_measure *sale, json_t **out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct loan_history          *h = x->of->history;
    const bool                          is_seizure = strcmp(x->paid.source, NEW_SEIZURE) == 0;
    DEFER(json_unref) json_t           *typed = json_copy(x->entry);
    struct property_entry               e;
    if (!date_is_known(x->paid.seized_on))
        return refuse(x->why, GZ_MALFORMED, "“" DAY_LABEL "”未填写");
    if (json_object_update_new(
            typed, JSON_OBJECT_OF(PUT("event", is_seizure ? "measure" : "sale_ruled"),
                                  PUT("on", x->paid.seized_on), PUT("suit", suit),
                                  PUT("party", x->paid.party_name), PUT("reason", "随回款登记"),
                                  PUT_IF(is_seizure, "measure", "扣划"),
                                  PUT_IF(sale != NULL, "pick", sale == NULL ? "" : sale->id))) != 0)
        return GZ_MEMORY;
    if (is_seizure) json_object_del(typed, "extent");
    TRY(manual_entry_parse(h, typed, out, x->why));
    TRY(property_naming_complete(&(struct property_naming){h, x->of->today, typed, .why = x->why},
                                 *out));
    (void)property_fields_decode(h, *out, &pool, &e);
    TRY(pool_check_for_failed_allocation(&pool));
    const char *owner =
        sale != NULL ? property_measure_owner(case_property_list(h), sale) : e.owner;
    return store_copy(x, (struct source_copy){e.measure, e.thing, owner, e.on});
}

static enum gz_err name_measure(const struct sourced_payment *x, const struct property_measure *m)
{
    const struct property_list *list = case_property_list(x->of->history);
    const struct property      *row = property_by_row(list, m->row);
    const bool                  is_in_kind = strcmp(x->paid.payment_channel, PAID_IN_KIND) == 0;
    if (is_in_kind != (m->kind == MEASURE_IN_KIND))
        return refuse(
            x->why, GZ_MALFORMED,
            "“款项来源”与款项类型不符：以物抵债的金额须选择以物抵债，执行款须选择扣划或成交");
    return store_copy(x, (struct source_copy){m->id, row == NULL ? "" : row->id,
                                              property_measure_owner(list, m),
                                              property_measure_interest_end(m)});
}

static enum gz_err name_no_source(const struct sourced_payment *x)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const bool is_in_kind = strcmp(x->paid.payment_channel, PAID_IN_KIND) == 0;
    if (x->paid.source[0] == 0 && strcmp(x->paid.payment_channel, COSTS_FROM_PAYER) != 0 &&
        needs_choice(property_picks_list(x->of->history, is_in_kind ? PICK_IN_KIND : PICK_SOURCES,
                                         x->of->today, &pool)))
        return refuse(x->why, GZ_MALFORMED,
                      "“款项来源”未选择：请对照法院的文书选择；都不是的，请选择“" OTHER_LABEL "”");
    /* A value in kind has no day of its own here, so this one was copied from its former source. */
    if (is_in_kind && x->of->old != NULL) json_object_del(x->entry, "seized_on");
    json_object_del(x->entry, "source_thing");
    return json_put(x->entry, "source", json_string(PAYMENT_SOURCE_OTHER));
}

enum gz_err payment_source_apply(struct payment_source_form of, const char *suit, json_t *entry,
                                 json_t **out_event, struct buf *why)
{
    DEFER(json_unref) json_t    *typed = json_copy(entry); /* It keeps the texts of `paid`. */
    const struct sourced_payment x = {&of, entry, judgment_entry_decode(typed, NULL), why};
    const char                  *source = x.paid.source;
    if (strcmp(x.paid.payment_channel, COSTS_FROM_PAYER) == 0) return name_no_source(&x);
    const struct property_measure *m =
        property_measure_by_id(case_property_list(of.history), source);
    const bool is_new = strcmp(source, NEW_SEIZURE) == 0 || strcmp(source, NEW_RULING) == 0;
    if (is_new || (m != NULL && lacks_ruling(m) && date_is_known(x.paid.seized_on)))
        return make_event(&x, suit, m, out_event);
    if (m != NULL) return name_measure(&x, m);
    /* A stored payment keeps its day, and so does one whose source is revoked. */
    if (of.old != NULL && strcmp(source, of.old->source) == 0) return GZ_OK;
    return name_no_source(&x);
}
