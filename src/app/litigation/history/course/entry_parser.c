#include "app/litigation/history/course/entry_parser.h"

#include <stdlib.h>
#include <string.h>

#include "app/form/input_form.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/member_json.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/terminated_enforcement.h"

#define BETWEEN "、"
enum { DAYS_MAX = 1200 };

json_t *manual_entry_party_label(const struct loan_history *history, const char *key)
{
    const char *label = loan_history_party_by_key(history, key)->label;
    if (label[0] != 0) return json_string(label);
    if (strcmp(key, UNKNOWN_GUARANTOR) == 0) return json_string(key);
    return json_string(strcmp(key, "bank") == 0 ? ENTERED_BANK : "其他当事人");
}

static json_t *display_name_of_party_note_or_asset(const struct loan_history   *history,
                                                   enum manual_entry_field_type type,
                                                   const char                  *key)
{
    if (type == ENTERED_PARTY) return manual_entry_party_label(history, key);
    const char *name = type == ENTERED_ASSET ? loan_history_asset_name(history, key) : "";
    return json_string(name[0] != 0 ? name : key);
}

static void append_if_absent(json_t *list, const char *text)
{
    JSON_EACH(item, list)
        if (strcmp(json_string_value(item), text) == 0) return;
    json_array_append_new(list, json_string(text));
}

static json_t *list_party_note_or_asset_keys(const struct loan_history   *history,
                                             enum manual_entry_field_type type)
{
    json_t *keys = json_array();
    if (type == ENTERED_PARTY) {
        POOL_EACH(party, history->parties)
            if (!party_is_struck_out(history, party)) append_if_absent(keys, party->key);
    } else if (type == ENTERED_LOAN_NOTE) {
        POOL_EACH(e, history->events)
            if (e->note.n > 0) append_if_absent(keys, loan_event_text_as_c_string(e->note));
    } else {
        POOL_EACH(asset, history->things) append_if_absent(keys, asset->key);
    }
    return keys;
}

json_t *list_party_note_or_asset_names(const struct loan_history   *history,
                                       enum manual_entry_field_type type)
{
    json_t *list = list_party_note_or_asset_keys(history, type), *key;
    size_t  i;
    json_array_foreach(list, i, key)
        json_array_set_new(
            list, i, display_name_of_party_note_or_asset(history, type, json_string_value(key)));
    return list;
}

/* Returns the identifier of the party, loan note or asset with this name as a new JSON string, or
 * NULL if the loan has none. */
static json_t *find_party_note_or_asset_key_by_name(const struct loan_history   *history,
                                                    enum manual_entry_field_type type,
                                                    const json_t                *name)
{
    DEFER(json_unref) json_t *keys = list_party_note_or_asset_keys(history, type),
                             *names = list_party_note_or_asset_names(history, type);
    for (size_t i = 0; i < json_array_size(keys); i++)
        if (json_equal(json_array_get(keys, i), name) || json_equal(json_array_get(names, i), name))
            return json_incref(json_array_get(keys, i));
    const struct bytes text = bytes_str(json_string_value(name));
    return type == ENTERED_PARTY ? json_string(party_key_by_number_or_name(history, text, text))
                                 : NULL;
}

static json_t *split_name_list(const char *text)
{
    json_t *list = json_array();
    while (text[0] != 0) {
        const char  *end = strstr(text, BETWEEN);
        const size_t n = end == NULL ? strlen(text) : (size_t)(end - text);
        if (n > 0) json_array_append_new(list, json_stringn(text, n));
        text += end == NULL ? n : n + strlen(BETWEEN);
    }
    return list;
}

static json_t *join_name_list(const json_t *list)
{
    json_t *text = json_string("");
    for (size_t i = 0; text != NULL && i < json_array_size(list); i++) {
        DEFER(json_unref) json_t *previous = text;
        text = json_sprintf("%s%s%s", json_string_value(previous), i == 0 ? "" : BETWEEN,
                            json_string_value(json_array_get(list, i)));
    }
    return text;
}

json_t *join_party_note_or_asset_names(const struct loan_history   *history,
                                       enum manual_entry_field_type type)
{
    DEFER(json_unref) json_t *all = list_party_note_or_asset_names(history, type);
    return join_name_list(all);
}

json_t *manual_entry_value_text(const struct loan_history *history, const json_t *entry,
                                const struct manual_entry_field *m)
{
    const char *text = json_member_str(entry, m->key);
    if (text[0] == 0) return NULL;
    if (!m->is_list) return display_name_of_party_note_or_asset(history, m->type, text);
    DEFER(json_unref) json_t *list = split_name_list(text);
    for (size_t i = 0; i < json_array_size(list); i++)
        json_array_set_new(list, i,
                           display_name_of_party_note_or_asset(
                               history, m->type, json_string_value(json_array_get(list, i))));
    return join_name_list(list);
}

/* The context passed to the callbacks that validate a form: the loan's history, and the field being
 * parsed. */
struct manual_entry_field_parse_context {
    const struct loan_history    *history;
    struct manual_form_field_spec field;
};

static enum gz_err reject_name_not_in_loan(struct form_value                             *v,
                                           const struct manual_entry_field_parse_context *x)
{
    DEFER(json_unref) json_t *names =
        join_party_note_or_asset_names(x->history, x->field.definition->type);
    if (names == NULL) return GZ_MEMORY;
    TRY(buf_add_all(&v->error_message, "不属于该笔贷款：只能是",
                    json_string_length(names) == 0 ? ENTERED_NO_ASSET : json_string_value(names)));
    return form_reject_value(v, "。漏记的，请先在贷款详情页补录");
}

/* Replaces the names of parties, loan notes or assets with their identifiers. A field for a single
 * asset also accepts an unknown name, because a court may freeze assets that are not collateral. */
static enum gz_err replace_names_with_keys(struct form_value *v)
{
    const struct manual_entry_field_parse_context *x = v->form->ctx;
    const struct manual_entry_field               *m = x->field.definition;
    const char                                    *text = json_string_value(v->json);
    if (m->is_list && m->type == ENTERED_ASSET && strcmp(text, ENTERED_NO_ASSET) == 0) return GZ_OK;
    if (x->field.may_be_bank && (strcmp(text, "bank") == 0 || strcmp(text, ENTERED_BANK) == 0))
        return form_set_value(v, json_string("bank"));
    DEFER(json_unref) json_t *whole =
                                 find_party_note_or_asset_key_by_name(x->history, m->type, v->json),
                             *keys = json_array();
    DEFER(json_unref) json_t *names =
        m->is_list && whole == NULL ? split_name_list(text) : json_pack("[O]", v->json);
    JSON_EACH(name, names) {
        DEFER(json_unref) json_t *key =
            find_party_note_or_asset_key_by_name(x->history, m->type, name);
        if (key == NULL && m->type == ENTERED_ASSET && !m->is_list)
            return v->form->is_stored ? GZ_OK : form_check_text_length(v, ENTERED_TEXT_MAX);
        if (key == NULL) return reject_name_not_in_loan(v, x);
        append_if_absent(keys, json_string_value(key));
    }
    if (json_array_size(keys) == 0) return reject_name_not_in_loan(v, x);
    if (json_array_size(keys) > ENTERED_LIST_MAX)
        return form_reject_value(v, "数量过多：最多 60 个");
    return form_set_value(v, join_name_list(keys));
}

static enum gz_err set_value_to_choice_label(struct form_value *v)
{
    return form_set_value(v, json_string(v->field->choices[v->number].word));
}

/* A sheet may tell of an appeal's decision without its result, or of a service without its way.
 * Earlier releases also stored services without a way, and sales without a buyer. */
static bool may_be_absent_when_stored(const char *key)
{
    return strcmp(key, "result") == 0 || strcmp(key, "served_by") == 0 || strcmp(key, "buyer") == 0;
}

static void read_form_field(struct form *form, const struct manual_form_field_spec *spec)
{
    /* The most characters that a user may type into a field for names of parties, loan notes or
     * assets. A name may be much longer than the identifier that is stored for it. */
    enum { NAMES_MAX = 20000 };
    static const struct form_field by_type[] = {
        [ENTERED_TEXT] = {.type = TYPED_TEXT, .max = ENTERED_TEXT_MAX},
        [ENTERED_DATE] = {.type = TYPED_ANY_DAY},
        [ENTERED_HOUR] = {.type = TYPED_HOUR},
        [ENTERED_DAYS] = {.type = TYPED_WHOLE, .max = DAYS_MAX},
        [ENTERED_MONEY] = {.type = TYPED_MONEY},
        [ENTERED_CHOICE] = {.type = TYPED_CHOICE, .check = set_value_to_choice_label},
        [ENTERED_PARTY] = {.type = TYPED_TEXT, .max = NAMES_MAX, .check = replace_names_with_keys},
        [ENTERED_LOAN_NOTE] = {.type = TYPED_TEXT,
                               .max = NAMES_MAX,
                               .check = replace_names_with_keys},
        [ENTERED_ASSET] = {.type = TYPED_TEXT, .max = NAMES_MAX, .check = replace_names_with_keys}};
    const struct manual_entry_field *m = spec->definition;
    struct form_field                f = by_type[m->type];
    struct form_choice               choices[ENTERED_CHOICES_MAX + 1] = {0};
    for (size_t i = 0; m->choice_labels[i] != NULL; i++)
        choices[i] = (struct form_choice){m->choice_labels[i], m->choice_codes[i]};
    f.key = m->key;
    f.label = spec->label;
    f.is_optional = spec->is_optional || (form->is_stored && may_be_absent_when_stored(m->key));
    f.choices = choices;
    form_read_field(form, &f);
}

static enum gz_err read_form_with_optional_reason(struct form *form, json_t *entry, struct buf *why)
{
    static const struct form_field reason[] = {
        {"reason", "说明或理由", TYPED_TEXT, .is_optional = true, .max = ENTERED_REASON_MAX}, {0}};
    TRY(form_read(form, reason, why));
    return json_object_update(entry, form->values) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err manual_entry_parse_reason(const json_t *input, json_t *entry, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = input, .accepts_json_integers = true};
    return read_form_with_optional_reason(&form, entry, why);
}

enum gz_err manual_entry_parse_party_and_reason(const struct loan_history *history,
                                                const json_t *input, json_t **out, struct buf *why)
{
    struct manual_entry_field_parse_context x = {
        history, {manual_entry_field_by_key("party"), .label = "当事人"}};
    DEFER(form_fini) struct form form = {.body = input, .accepts_json_integers = true, .ctx = &x};
    DEFER(json_unref) json_t    *entry = json_object();
    read_form_field(&form, &x.field);
    TRY(read_form_with_optional_reason(&form, entry, why));
    return json_assign_or_fail_if_null(out, json_incref(entry));
}

static enum gz_err parse_manual_entry_form(const struct loan_history *history, struct form input,
                                           json_t **out, struct buf *why)
{
    const struct manual_entry_form *kind =
        manual_entry_form_of_event(json_member_str(input.body, "event"));
    struct manual_entry_field_parse_context x = {.history = history};
    DEFER(form_fini) struct form            form = input;
    if (kind == NULL) return refuse(why, GZ_MALFORMED, "事项类型不存在：请从“登记进展”中选择");
    DEFER(json_unref) json_t *entry = json_pack("{s:s}", "event", kind->event);
    form.ctx = &x;
    for (struct bytes rest = bytes_str(kind->field_list);
         manual_entry_form_next_field(&rest, &x.field);)
        read_form_field(&form, &x.field);
    TRY(read_form_with_optional_reason(&form, entry, why));
    *out = json_incref(entry);
    return GZ_OK;
}

enum gz_err manual_entry_parse(const struct loan_history *history, const json_t *input,
                               json_t **out, struct buf *why)
{
    return parse_manual_entry_form(
        history, (struct form){.body = input, .accepts_json_integers = true}, out, why);
}

enum gz_err parse_stored_manual_entry(const struct loan_history *history, const json_t *stored,
                                      json_t **out, struct buf *why)
{
    return parse_manual_entry_form(history, (struct form){.body = stored, .is_stored = true}, out,
                                   why);
}

static json_t *form_field_text_to_json_value(const struct manual_entry_field *m, const char *text)
{
    if (m->is_list) return split_name_list(strcmp(text, ENTERED_NO_ASSET) == 0 ? "" : text);
    if (m->type == ENTERED_DAYS) return json_integer(strtol(text, NULL, 10));
    for (size_t i = 0; m->choice_labels[i] != NULL; i++)
        if (strcmp(text, m->choice_labels[i]) == 0) return json_string(m->choice_codes[i]);
    return json_string(text);
}

struct loan_event manual_entry_to_event(const json_t *entry, struct memory_pool *pool)
{
    const char               *name = json_member_str(entry, "event");
    DEFER(json_unref) json_t *event = json_pack("{s:s}", "event", name);
    for (const struct manual_entry_field *m = entered_members;
         m < entered_members + entered_members_n; m++) {
        const char *text = json_string_value(json_object_get(entry, m->key));
        if (!m->is_informational && text != NULL)
            json_object_set_new(event, m->key, form_field_text_to_json_value(m, text));
    }
    if (strcmp(name, event_shapes[EVENT_ENFORCEMENT_NUMBERED].name) == 0)
        json_object_set(event, "code", json_object_get(entry, "case_no"));
    if (json_member_is(entry, "how", TERMINATED_LABEL))
        json_object_set_new(event, "code", json_string(TERMINATED_CODE));
    /* A freeze of unknown kind is watched as the one that ends soonest. LAW 民诉法解释#485 */
    if (strcmp(name, event_shapes[EVENT_PRESERVED].name) == 0 &&
        json_object_get(event, "kind") == NULL) {
        json_object_set_new(event, "kind", json_string("deposit"));
        json_object_set_new(event, "code", json_string(UNKNOWN_KIND_CODE));
    }
    pool->has_failed |= event == NULL;
    return loan_event_decode(event, pool);
}

/* Returns the text. An empty one makes no field. */
static const char *copy_to_record(const json_t *entry, const char *key, json_t *fields,
                                  const char *field)
{
    const char *text = json_member_str(entry, key);
    json_member_set(fields, field, bytes_str(text));
    return text;
}

json_t *manual_entry_record_fields(const struct loan_history *history, const json_t *entry,
                                   const char *title)
{
    static const char *const keys[] = {"event", "about", "reason", "fee_asked"};
    json_t                  *fields = JSON_OBJECT_OF(PUT("title", title));
    for (const struct manual_entry_field *m = entered_members;
         m < entered_members + entered_members_n; m++) {
        const char *text = copy_to_record(entry, m->key, fields, m->record_field);
        if (text[0] != 0 && strcmp(m->key, "party") == 0)
            json_object_set_new(fields, "party.name", manual_entry_party_label(history, text));
    }
    for (size_t i = 0; i < COUNT_OF(keys); i++) copy_to_record(entry, keys[i], fields, keys[i]);
    return fields;
}
