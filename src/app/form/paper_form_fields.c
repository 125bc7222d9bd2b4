#include "app/form/paper_form_fields.h"

#include <stdlib.h>

#include "app/form/unstated_priority.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/judged/contract_interest.h"

enum { NEVER_READ = READ_PRIORITY + 1, WORD_GAP_MAX = 9 /* bytes between joined words */ };

static const struct paper_field_rule rules[] = {
    {"principal", READ_PRINCIPAL, .fold = FOLD_NEVER},
    {"interest", READ_INTEREST, .fold = FOLD_IF_UNUSED},
    {"penalty", READ_PENALTY, .fold = FOLD_IF_UNUSED},
    {"compound", READ_COMPOUND, .fold = FOLD_IF_UNUSED},
    {"damages", READ_DAMAGES, .fold = FOLD_IF_BLANK},
    {"costs", READ_COSTS, .fold = FOLD_IF_UNUSED},
    {"not_due", READ_NOT_DUE, .fold = FOLD_IF_BLANK, true},
    {"fee_preservation", READ_PRESERVATION_FEE, .fold = FOLD_IF_BLANK},
    {"fee_publication", READ_PUBLICATION_FEE, .fold = FOLD_IF_BLANK},
    {"fee_total", READ_FEE_TOTAL, .fold = FOLD_NEVER},
    {"fee", READ_FEE, .fold = FOLD_NEVER},
    {"fee_to_bank", READ_FEE_TO_BANK, .fold = FOLD_NEVER},
    {"fee_outlays", READ_FEE_TO_BANK, .fold = FOLD_IF_BLANK},
    {"own_fee", READ_FEE, .fold = FOLD_IF_BLANK},
    {"fee_acceptance", READ_FEE_TOTAL, .fold = FOLD_IF_BLANK},
    {"fee_freeze", READ_PRESERVATION_FEE, .fold = FOLD_IF_BLANK},
    {"fee_appeal", NEVER_READ, .fold = FOLD_IF_BLANK},
    {"counted_until", READ_COUNTED_UNTIL, .fold = FOLD_IF_UNUSED, true},
    {"runs", READ_PERIODS, .fold = FOLD_NEVER},
    {"periods", READ_PERIODS, .fold = FOLD_NEVER},
    {"runs_until", READ_INTEREST_END, .fold = FOLD_IF_UNUSED},
    {"runs_until_day", READ_INTEREST_END, .fold = FOLD_IF_BLANK},
    {"day_base", READ_DAY_BASE, .fold = FOLD_IF_UNUSED, true},
    {"days", READ_DAYS_TO_PAY, .fold = FOLD_NEVER, true},
    {"instalments", READ_INSTALMENTS, .fold = FOLD_IF_UNUSED},
    {"on_default", READ_ON_DEFAULT, .fold = FOLD_IF_BLANK, true},
    {"delay", READ_DELAY, .fold = FOLD_IF_UNUSED},
    {"late_sum", READ_LATE_SUM, .fold = FOLD_IF_BLANK},
    {"late_rate", READ_LATE_RATE, .fold = FOLD_IF_BLANK},
    {"late_from", READ_LATE_RATE, .fold = FOLD_IF_BLANK},
    {"liable", READ_LIABILITY, .fold = FOLD_NEVER},
    {"max", READ_LIABILITY, .fold = FOLD_IF_UNUSED},
    {"max_principal", READ_LIABILITY, .fold = FOLD_IF_BLANK},
    {"priority", READ_PRIORITY, .fold = FOLD_NEVER},
    {"recourse", READ_COLLATERAL_FIRST, .fold = FOLD_IF_BLANK},
    {"termination", READ_TERMINATES, .fold = FOLD_IF_BLANK},
    {"other_claims", READ_DISMISSES_REST, .fold = FOLD_IF_BLANK},
    {"fee_bearers", READ_FEE, .fold = FOLD_IF_BLANK},
    {"limit_use", NEVER_READ, .fold = FOLD_IF_BLANK},
    {"payment_order", NEVER_READ, .fold = FOLD_IF_BLANK},
    {"other", NEVER_READ, .fold = FOLD_IF_BLANK},
};

bool paper_form_is_readable(const struct paper_form *f)
{
    return f->reading != NULL && f->reading->orders.n > 0;
}

/* The reader counts the defendants from 1, and a key has the position among all participants. */
static int defendant_number(const struct paper_form *f, int position)
{
    POOL_EACH(d, f->form->defendants)
        if (d->party_position == position) return (int)(d - f->form->defendants.all) + 1;
    return 0;
}

struct paper_field paper_form_field(const struct paper_form *f, const char *key)
{
    const size_t       name_n = strcspn(key, ".");
    struct paper_field field = {key, .label = ""};
    for (size_t i = 0; i < COUNT_OF(rules); i++)
        if (strncmp(rules[i].name, key, name_n) == 0 && rules[i].name[name_n] == 0)
            field.rule = &rules[i];
    if (field.rule == NULL || !paper_form_is_readable(f)) return field;
    enum reading_field source = (enum reading_field)field.rule->source;
    int                number = key[name_n] == 0 ? 0 : (int)strtol(key + name_n + 1, NULL, 10);
    if (source == READ_LIABILITY) number = defendant_number(f, number);
    if (!f->is_at_court && strcmp(key, "fee") == 0) source = READ_FEE_TO_BANK;
    field.read = decision_reading_value(f->reading, source, number);
    return field;
}

struct paper_fields paper_form_fields(const struct paper_form *f, struct memory_pool *pool)
{
    DEFER(form_fini) struct form form = {0};
    struct paper_fields          list = {0};
    operative_part_form_declare_fields(&form, f->form);
    pool->has_failed |= form.failure != GZ_OK;
    JSON_EACH(declared, form.fields) {
        struct paper_field field =
            paper_form_field(f, pool_copy_string(pool, json_member_bytes(declared, "key")));
        if (field.rule == NULL) continue;
        field.label = pool_copy_string(pool, json_member_bytes(declared, "label"));
        POOL_APPEND(pool, list, &field);
    }
    return list;
}

/* --- the values that were read ---------------------------------------------------------------- */

static bool is_known(const struct paper_form *f, enum reading_field field)
{
    return decision_reading_value(f->reading, field, 0).state != READING_EMPTY;
}

bool paper_form_lacks_end(const struct paper_form *f)
{
    return paper_form_is_readable(f) && decision_reading_is_whole(f->reading) &&
           !is_known(f, READ_DISMISSES_REST);
}

struct operative_part paper_form_read_part(const struct paper_form *f, struct memory_pool *pool)
{
    struct operative_part p = f->reading->part;
    p.document_kind = f->form->document_kind;
    p.liable = (struct liable_parties){0};
    POOL_EACH(read, f->reading->part.liable) {
        struct liable_party party = *read;
        if ((size_t)party.party_number > f->form->defendants.n) continue;
        party.party_number = f->form->defendants.all[party.party_number - 1].party_position;
        POOL_APPEND(pool, p.liable, &party);
    }
    if (f->claim != NULL && is_known(f, READ_INTEREST) && is_known(f, READ_PENALTY) &&
        is_known(f, READ_COMPOUND))
        contract_interest_split_lump(f->claim->sums, &p);
    fee_fields_propose(f->reading, f->is_at_court ? NULL : &f->advanced, &p);
    /* A penalty for late payment excludes the statutory delay interest. LAW 调解规定#15 */
    if (p.document_kind == DECIDED_BY_SETTLEMENT && p.delay == DELAY_INTEREST_UNSTATED)
        p.delay = p.late_sum > 0 || p.late_rate[0] != 0 ? DELAY_INTEREST_REPLACED
                                                        : DELAY_INTEREST_APPLIES;
    return p;
}

json_t *paper_form_answers(const struct paper_form *f, const struct operative_part *p)
{
    DEFER(json_unref) json_t *answers = operative_part_form_answers(p);
    const int64_t fee = f->is_at_court ? p->sums.fee : operative_part_fee_to_plaintiff(p);
    if (answers == NULL || operative_part_form_prefill_ancillary(p, answers) != GZ_OK ||
        json_put(answers, "fee", json_of_money(money_of_fen(fee))) != GZ_OK)
        return NULL;
    return json_incref(answers);
}

bool paper_form_is_blank(const json_t *answer)
{
    if (!json_is_string(answer)) return json_array_size(answer) == 0 && !json_is_integer(answer);
    return json_string_length(answer) == 0 || strcmp(json_string_value(answer), "0.00") == 0;
}

/* Such a sum still counts as unread, so the paper contradicts no other value. */
static bool is_probably_zero(const struct paper_form *f, const struct paper_field *field)
{
    if (field->rule == NULL || field->rule->source > READ_COSTS) return false;
    return (f->reading->sums_without_figure >> field->rule->source & 1) != 0;
}

static void propose_unstated_priorities(const struct paper_form *f, json_t *known)
{
    if (f->form->document_kind != DECIDED_BY_SETTLEMENT) return;
    for (int item = 1; (size_t)item <= f->form->collateral.n; item++)
        if (decision_reading_value(f->reading, READ_PRIORITY, item).state == READING_SILENT)
            (void)json_object_set_new(known, operative_part_form_key("priority", item).key,
                                      json_string(PRIORITY_UNSTATED));
}

static json_t *propose_from_paper(const struct paper_form *f, struct memory_pool *pool)
{
    const struct operative_part p = paper_form_read_part(f, pool);
    DEFER(json_unref) json_t   *all = paper_form_answers(f, &p), *known = json_object();
    const char                 *key;
    json_t                     *answer;
    if (all == NULL || known == NULL) return NULL;
    json_object_foreach(all, key, answer) {
        const struct paper_field field = paper_form_field(f, key);
        if (field.read.state == READING_EMPTY && !is_probably_zero(f, &field)) continue;
        if (json_object_set(known, key, answer) != 0) return NULL;
    }
    propose_unstated_priorities(f, known);
    if (decision_reading_value(f->reading, READ_DAY_BASE, 0).state == READING_STATED)
        return json_incref(known);
    /* A paper that does not name the days of a year leaves them to the contract. */
    (void)json_object_del(known, "day_base");
    if (f->claim != NULL && f->claim->day_base != 0 &&
        json_put(known, "day_base", json_sprintf("%d", f->claim->day_base)) != GZ_OK)
        return NULL;
    return json_incref(known);
}

bool paper_form_keeps(const struct paper_form *f, const struct paper_field *field)
{
    if (f->amended == NULL || !paper_form_is_readable(f)) return false;
    if (field->rule == NULL || field->read.state != READING_EMPTY) return false;
    /* 其他判项 may hold an order on any topic. */
    if (strcmp(field->key, "other") == 0) return f->standing->changed_topics == 0;
    return standing_orders_keep(f->standing, field->read.field, field->read.number);
}

static enum gz_err add_kept_answers(const struct paper_form *f, json_t *known,
                                    struct memory_pool *pool)
{
    const struct paper_fields fields = paper_form_fields(f, pool);
    POOL_EACH(field, fields) {
        json_t *answer = json_object_get(f->amended, field->key);
        if (answer != NULL && paper_form_keeps(f, field))
            TRY(json_put(known, field->key, json_deep_copy(answer)));
    }
    return pool_check_for_failed_allocation(pool);
}

json_t *paper_form_propose(const struct paper_form *f)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    if (f->earlier != NULL) return json_deep_copy(f->earlier);
    if (!paper_form_is_readable(f))
        return f->statement == NULL ? json_object() : json_deep_copy(f->statement);
    DEFER(json_unref) json_t *known = propose_from_paper(f, &pool);
    return known != NULL && add_kept_answers(f, known, &pool) == GZ_OK ? json_incref(known) : NULL;
}

/* --- the paper's words ------------------------------------------------------------------------ */

static int compare_spans(const void *a, const void *b)
{
    const struct reading_span *x = a, *y = b;
    return (x->from > y->from) - (x->from < y->from);
}

struct reading_spans paper_form_words(const struct paper_field *field, struct memory_pool *pool)
{
    struct reading_spans sorted = {0}, joined = {0};
    POOL_EACH(span, field->read.words) POOL_APPEND(pool, sorted, span);
    if (sorted.n > 1) qsort(sorted.all, sorted.n, sizeof *sorted.all, compare_spans);
    POOL_EACH(span, sorted) {
        struct reading_span *last = joined.n == 0 ? NULL : &joined.all[joined.n - 1];
        if (last == NULL || span->from > last->to + WORD_GAP_MAX) POOL_APPEND(pool, joined, span);
        else if (span->to > last->to) last->to = span->to;
    }
    return joined;
}

struct reading_spans paper_form_sentences(const struct paper_form *f, struct memory_pool *pool)
{
    struct reading_spans list = {0};
    if (!paper_form_is_readable(f)) return list;
    POOL_EACH(span, f->reading->unread) {
        if (list.n < PAPER_SENTENCES_MAX) POOL_APPEND(pool, list, span);
        else list.all[list.n - 1].to = span->to;
    }
    return list;
}

struct bytes paper_form_quote(const struct paper_form *f, struct reading_span span)
{
    return bytes_slice(f->reading->orders, span.from, span.to);
}

const char *paper_form_shorten(struct bytes text, int max, struct memory_pool *pool)
{
    static const char mark[] = "……";
    size_t            end = 0;
    for (int n = 0; n < max && end < text.n; n++) (void)text_next_rune(text, &end);
    if (end == text.n) return pool_copy_string(pool, text);
    char *cut = pool_alloc(pool, end + sizeof mark);
    if (cut == NULL) return "";
    memcpy(cut, text.p, end);
    memcpy(cut + end, mark, sizeof mark);
    return cut;
}
