#include "app/court/answer/filed_complaint_rendering.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/filing_content.h"
#include "base/chinese_date.h"
#include "base/text.h"
#include "document/printed_text.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/memory.h"
#include "litigation/court_document_generator.h"

enum { NUMBERED_MAX = 1000, MEMORY = 64 * 1024 * 1024 };

/* The names and types of the fields that a template can print for a party, or for the complaint.
 * Their values are stored as an array of strings: the path in the filing's JSON, then one value per
 * field. */
struct template_field_set {
    struct suit_object_schema schema;
    struct suit_field_schema *fields;
    struct bytes             *types; /* each field's type in filing.txt: money, date, … */
};
/* The values that the template's placeholders refer to. */
struct complaint_template_data {
    struct bytes             at, court, amount, capitals;
    struct suit_struct_array every, plaintiffs, agents, persons, firms, thirds, own;
    struct suit_struct_array evidence; /* array of struct suit_exhibit */
};
struct complaint_builder {
    const struct filed_complaint            *complaint;
    struct arena                             arena;
    struct template_error                    error;
    struct document_template                 form;
    struct template_field_set                complaint_fields, party_fields, extra_fields;
    struct bytes                            *extra_values;
    struct complaint_template_data           data;
    /* The form, such as a defendant's answer, that is being filled with the complaint's data. NULL
     * while the complaint itself is being filled. */
    const struct form_filled_from_complaint *derived_form;
};
static void complaint_builder_fini(struct complaint_builder *l)
{
    memory_unmap_arena(&l->arena);
}

/* --- registering the template's field names --------------------------------------------------- */

static enum gz_err add_template_field(struct complaint_builder *l, struct template_field_set *m,
                                      struct bytes name, struct bytes type)
{
    if (suit_schema_find_field(&m->schema, name) != NULL) return GZ_OK;
    char *own = arena_alloc(&l->arena, name.n + 1);
    if (own == NULL) return GZ_MEMORY;
    memcpy(own, name.p, name.n);
    const size_t i = m->schema.facts_n++;
    m->types[i] = type;
    m->fields[i] = (struct suit_field_schema){
        .name = own, .type = FACT_TEXT, .offset = (i + 1) * sizeof(struct bytes)};
    m->schema.size = (i + 2) * sizeof(struct bytes);
    return GZ_OK;
}

/* Registers the placeholder field that one line of the template filing.txt declares, such as
 * "defendant.{#}.name", where {#} stands for a number. */
static enum gz_err register_field_from_template_row(struct complaint_builder  *l,
                                                    const struct template_row *row)
{
    struct bytes       name = row->cells[0];
    const struct bytes type = row->cells[1];
    const size_t       dot = bytes_find(name, '.');
    if (dot == name.n) return GZ_OK;
    const bool is_element = bytes_eq(bytes_slice(name, 0, dot), BYTES_LIT("elements"));
    name = bytes_slice(name, dot + 1, name.n);
    const size_t next = bytes_find(name, '.');
    if (is_element)
        return add_template_field(l, &l->complaint_fields, bytes_slice(name, 0, next), type);
    /* A placeholder such as "subject.{#}" names no field of a party, so skip it. */
    if (next == name.n) return GZ_OK;
    return add_template_field(l, &l->party_fields, bytes_slice(name, next + 1, name.n), type);
}

static enum gz_err load_template_field_names(struct complaint_builder *l)
{
    struct document_template         form;
    struct template_field_set *const both[] = {&l->complaint_fields, &l->party_fields};
    size_t                           rows = 0;
    TRY(document_template_load(PAPER_FILING, (struct bytes){0}, (struct bytes){0}, &l->arena, &form,
                               &l->error));
    for (const struct template_row *r = form.rows; r != NULL; r = r->next) rows++;
    for (size_t i = 0; i < COUNT_OF(both); i++) {
        both[i]->fields = arena_array(&l->arena, rows + 2, sizeof(struct suit_field_schema));
        both[i]->types = arena_array(&l->arena, rows + 2, sizeof(struct bytes));
        if (both[i]->fields == NULL || both[i]->types == NULL) return GZ_MEMORY;
        both[i]->schema.facts = both[i]->fields;
    }
    for (const struct template_row *r = form.rows; r != NULL; r = r->next)
        TRY(register_field_from_template_row(l, r));
    TRY(add_template_field(l, &l->complaint_fields, BYTES_LIT("reserves"), BYTES_LIT("text")));
    TRY(add_template_field(l, &l->complaint_fields, BYTES_LIT("lacks_limit"), BYTES_LIT("text")));
    TRY(add_template_field(l, &l->complaint_fields, BYTES_LIT("revolving"), BYTES_LIT("text")));
    /* Other filers may send the field "other_security". Our bank never does, so its template lacks
     * the field, and it is added here. */
    return add_template_field(l, &l->complaint_fields, BYTES_LIT("other_security"),
                              BYTES_LIT("text"));
}

/* --- formatting field values ------------------------------------------------------------------ */

static enum gz_err copy_text_to_arena(struct complaint_builder *l, struct bytes text,
                                      struct bytes *out)
{
    uint8_t *p = arena_alloc(&l->arena, text.n);
    if (p == NULL) return GZ_MEMORY;
    if (text.n > 0) memcpy(p, text.p, text.n);
    *out = (struct bytes){p, text.n};
    return GZ_OK;
}

/* Formats a value as the bank's complaint does: 240,000.00 or 2026年9月1日. */
static enum gz_err format_field_value(struct bytes type, struct bytes text, struct buf *out)
{
    struct money m;
    struct date  d;
    if (bytes_eq(type, BYTES_LIT("money")) && money_decode(text, &m) == GZ_OK)
        return money_add_grouped(m, out);
    if (bytes_eq(type, BYTES_LIT("date")) && date_decode(text, &d) == GZ_OK)
        return date_append_in_chinese(d, out);
    return printed_text_add(NULL, text, PRINTED_MULTILINE, out);
}

static enum gz_err format_and_copy_field_value(struct complaint_builder *l, struct bytes type,
                                               const json_t *value, struct bytes *out)
{
    DEFER(buf_fini) struct buf text = {0};
    if (!json_is_string(value)) return GZ_OK;
    TRY(format_field_value(type, bytes_str(json_string_value(value)), &text));
    return copy_text_to_arena(l, buf_bytes(&text), out);
}

static enum gz_err fill_template_fields(struct complaint_builder        *l,
                                        const struct template_field_set *m, const json_t *object,
                                        size_t name_suffix, struct bytes *values)
{
    char name[128];
    for (size_t i = 0; i < m->schema.facts_n; i++) {
        (void)snprintf(name, sizeof name, name_suffix > 1 ? "%s.%zu" : "%s", m->fields[i].name,
                       name_suffix);
        TRY(format_and_copy_field_value(l, m->types[i], json_object_get(object, name),
                                        &values[i + 1]));
    }
    return GZ_OK;
}

/* Returns the largest numeric suffix among the element names (3 for "principal.3"), at least 1. */
static size_t highest_field_number_suffix(const json_t *elements)
{
    const char *name;
    json_t     *value;
    size_t      n = 1;
    json_object_foreach((json_t *)(uintptr_t)elements, name, value) {
        const char *dot = strrchr(name, '.');
        uint64_t    number = 0;
        if (dot != NULL && text_to_u64(bytes_str(dot + 1), NUMBERED_MAX, &number) == GZ_OK &&
            number > n)
            n = (size_t)number;
    }
    return n;
}

/* The elements hold only the securities that are claimed. The facts name the others, for which the
 * courts' rules have no element. Nor have they one for an unknown maximum, or for a revolving
 * limit, under which more may be lent than was agreed. */
static json_t *elements_with_pleaded_facts(const json_t *filing)
{
    json_t     *elements = json_copy(json_object_get(filing, "elements"));
    const char *facts = json_member_str(elements, "facts_text");
    const bool  names_unclaimed_guarantee = strstr(facts, "为上述债务提供保证。") != NULL;
    if (strstr(facts, "不构成放弃") != NULL || names_unclaimed_guarantee)
        json_member_set(elements, "reserves", BYTES_LIT("是"));
    if (strstr(json_member_str(elements, "other_facts"), "的最高额担保情况不详") != NULL)
        json_member_set(elements, "lacks_limit", BYTES_LIT("是"));
    if (strstr(facts, "约定循环借款额度") != NULL)
        json_member_set(elements, "revolving", BYTES_LIT("是"));
    return elements;
}

static enum gz_err load_complaint_field_values(struct complaint_builder *l)
{
    DEFER(json_unref) json_t *elements = elements_with_pleaded_facts(l->complaint->filing_json);
    const size_t              n = highest_field_number_suffix(elements),
                              width = l->complaint_fields.schema.facts_n + 1;
    struct bytes             *entries = arena_array(&l->arena, n, width * sizeof *entries);
    if (entries == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        entries[i * width] = BYTES_LIT("/elements");
        TRY(fill_template_fields(l, &l->complaint_fields, elements, i + 1, &entries[i * width]));
    }
    l->data.every = (struct suit_struct_array){entries, n};
    return GZ_OK;
}

/* --- loading the parties' values for the complaint template ----------------------------------- */

static bool json_member_equals_text(const json_t *object, const char *name, const char *text)
{
    const char *value = json_string_value(json_object_get(object, name));
    return value != NULL && strcmp(value, text) == 0;
}

static struct suit_struct_array *party_list_for_role(struct complaint_template_data *f,
                                                     const json_t                   *party)
{
    if (json_member_equals_text(party, "role", "plaintiff")) return &f->plaintiffs;
    if (json_member_equals_text(party, "role", "agent")) return &f->agents;
    if (json_member_equals_text(party, "role", "third_party")) return &f->thirds;
    return json_member_equals_text(party, "type", "person") ? &f->persons : &f->firms;
}

static enum gz_err load_party_fields(struct complaint_builder *l, const json_t *party,
                                     size_t party_index, struct suit_struct_array *list)
{
    const size_t  width = l->party_fields.schema.facts_n + 1;
    struct bytes *entry = (struct bytes *)(uintptr_t)list->first + list->n * width;
    char          place[48];
    (void)snprintf(place, sizeof place, "/participants/%zu", party_index);
    TRY(copy_text_to_arena(l, bytes_str(place), &entry[0]));
    list->n++;
    TRY(fill_template_fields(l, &l->party_fields, party, 1, entry));
    return fill_template_fields(l, &l->party_fields, json_object_get(party, "elements"), 1, entry);
}

static enum gz_err load_all_party_fields(struct complaint_builder *l)
{
    struct complaint_template_data *f = &l->data;
    struct suit_struct_array *const lists[] = {&f->plaintiffs, &f->agents, &f->persons, &f->firms,
                                               &f->thirds};
    const json_t *parties = json_object_get(l->complaint->filing_json, "participants"), *party;
    size_t        i;
    for (i = 0; i < COUNT_OF(lists); i++) {
        lists[i]->first =
            arena_array(&l->arena, json_array_size(parties) + 1, l->party_fields.schema.size);
        if (lists[i]->first == NULL) return GZ_MEMORY;
    }
    json_array_foreach(parties, i, party)
        TRY(load_party_fields(l, party, i, party_list_for_role(f, party)));
    return GZ_OK;
}

/* --- loading the evidence items for the complaint template ------------------------------------ */

/* Guesses an evidence item's kind from its name, since a filing describes items only in prose. The
 * first keyword that matches wins. */
static const char *guess_evidence_kind_from_name(const char *name)
{
    static const char *const kinds[][2] = {
        {"提前到期", "acceleration"}, {"催收", "reminder"},   {"核验", "check"},
        {"营业执照", "identity"},     {"身份证", "identity"}, {"注销", "succession"},
        {"继承", "succession"},       {"合并", "succession"}, {"抵押", "security"},
        {"质押", "security"},         {"保证", "guarantee"},  {"担保", "guarantee"},
        {"放款", "drawdown"},         {"借据", "drawdown"},   {"还款", "repayment"},
        {"计算", "calculation"},      {"代理合同", "cost"},   {"发票", "cost"},
        {"合同", "contract"}};
    for (size_t i = 0; i < COUNT_OF(kinds); i++)
        if (strstr(name, kinds[i][0]) != NULL) return kinds[i][1];
    return "";
}

/* Returns the name of the party with which `purpose` begins, or empty bytes. `purpose` is the
 * sentence that says what an item of evidence proves. If it begins with a party's name, the item
 * proves that party's identity or guarantee. */
static struct bytes party_name_at_start_of_text(const struct filing_content *content,
                                                const char                  *purpose)
{
    POOL_EACH(party, content->parties)
        if (party->name[0] != 0 && strstr(purpose, party->name) == purpose)
            return bytes_str(party->name);
    return (struct bytes){0};
}

static enum gz_err load_evidence_items(struct complaint_builder *l)
{
    DEFER(filing_content_fini) struct filing_content line = {0};
    TRY(filing_content_decode((json_t *)(uintptr_t)l->complaint->filing_json, &line));
    struct suit_exhibit *e = arena_array(&l->arena, line.evidence.n + 1, sizeof *e);
    if (e == NULL) return GZ_MEMORY;
    l->data.evidence = (struct suit_struct_array){e, line.evidence.n};
    POOL_EACH(item, line.evidence)
        *e++ = (struct suit_exhibit){.number = (uint64_t)item->number,
                                     .kind = bytes_str(guess_evidence_kind_from_name(item->name)),
                                     .about = party_name_at_start_of_text(&line, item->proves)};
    return GZ_OK;
}

/* --- filling the complaint -------------------------------------------------------------------- */

static enum gz_err load_amount_in_dispute(struct complaint_builder *l)
{
    DEFER(buf_fini) struct buf text = {0};
    const json_t              *amount = json_object_get(l->complaint->filing_json, "amount");
    struct money               m;
    TRY(format_and_copy_field_value(l, BYTES_LIT("money"), amount, &l->data.amount));
    if (!json_is_string(amount) || money_decode(bytes_str(json_string_value(amount)), &m) != GZ_OK)
        return GZ_OK;
    TRY(money_add_capitals(m, &text));
    return copy_text_to_arena(l, buf_bytes(&text), &l->data.capitals);
}

static enum gz_err load_all_template_data(struct complaint_builder *l)
{
    TRY(load_template_field_names(l));
    TRY(load_complaint_field_values(l));
    TRY(load_all_party_fields(l));
    TRY(load_evidence_items(l));
    l->data.court = bytes_str(l->complaint->court);
    return load_amount_in_dispute(l);
}

/* Whether the template text has no placeholders, so that it can be used unchanged. */
static bool has_no_placeholders(struct bytes text)
{
    return bytes_find(text, '{') == text.n && bytes_find(text, '[') == text.n;
}

static enum gz_err append_merged_template_row(struct complaint_builder  *l,
                                              const struct template_row *template,
                                              const struct template_row *filled,
                                              struct document_template  *out)
{
    struct template_row *row = arena_alloc(&l->arena, sizeof *row);
    if (row == NULL) return GZ_MEMORY;
    *row = filled != NULL ? *filled : *template;
    row->next = NULL;
    row->evidence_kinds = template->evidence_kinds;
    row->cells_n = template->cells_n;
    memcpy(row->cells, template->cells, sizeof row->cells);
    if (filled != NULL) row->cells[row->cells_n - 1] = filled->cells[filled->cells_n - 1];
    if (out->last_row == NULL) out->rows = row;
    else out->last_row->next = row;
    out->last_row = row;
    return GZ_OK;
}

/* Builds the template with which the court displays a complaint, by merging the layout of the
 * bank's complaint template with the texts in filed.txt. */
static enum gz_err merge_complaint_templates(struct complaint_builder *l)
{
    const struct bytes       none = {0};
    struct document_template template, extra_scope;
    struct bytes             last = none;
    TRY(document_template_load(PAPER_COMPLAINT, complaint_template_newest_version(), none,
                               &l->arena, &template, &l->error));
    TRY(document_template_load(PAPER_FILED, none, none, &l->arena, &extra_scope, &l->error));
    l->form.texts = extra_scope.texts;
    for (const struct template_row *t = template.rows; t != NULL; t = t->next) {
        bool is_there = false;
        /* A template may have several variants of a row under one key. Merge each key only once. */
        if (bytes_eq(t->cells[0], last)) continue;
        last = t->cells[0];
        for (const struct template_row *w = extra_scope.rows; w != NULL; w = w->next) {
            if (!bytes_eq(w->cells[0], last)) continue;
            TRY(append_merged_template_row(l, t, w, &l->form));
            is_there = true;
        }
        if (!is_there && t->outer_list_or_condition.n == 0 &&
            has_no_placeholders(t->cells[t->cells_n - 1]))
            TRY(append_merged_template_row(l, t, NULL, &l->form));
    }
    return GZ_OK;
}

#define FILED(type_, name_, ...)                                                                   \
    {.name = #name_,                                                                               \
     .type = FACT_##type_,                                                                         \
     .offset = offsetof(struct complaint_template_data, name_),                                    \
     __VA_ARGS__}

static enum gz_err fill_template_from_filed_suit(struct complaint_builder *l, struct paper *out)
{
    const struct suit_object_schema *party = &l->party_fields.schema,
                                    *elements = &l->complaint_fields.schema;
    const struct suit_object_schema evidence = {.size = sizeof(struct suit_exhibit)};
    const struct suit_field_schema  facts[] = {FILED(TEXT, court),
                                               FILED(TEXT, amount),
                                               FILED(TEXT, capitals, .from = "amount"),
                                               FILED(LIST, every, .group = elements),
                                               FILED(LIST, plaintiffs, .group = party),
                                               FILED(LIST, agents, .group = party),
                                               FILED(LIST, persons, .group = party),
                                               FILED(LIST, firms, .group = party),
                                               FILED(LIST, thirds, .group = party),
                                               FILED(LIST, own, .group = party),
                                               FILED(LIST, evidence, .group = &evidence)};
    const struct suit_object_schema group = {
        .size = sizeof l->data, .facts = facts, .facts_n = COUNT_OF(facts)};
    const struct template_scope  whole = {NULL, &group, (const uint8_t *)&l->data, 0};
    const struct template_scope  first = {&whole, elements, l->data.every.first, 0};
    const struct template_scope  extra_scope = {&first, &l->extra_fields.schema,
                                                (const uint8_t *)l->extra_values, 0};
    struct template_scope        own[COUNT_OF(l->derived_form->extra_scopes)];
    const struct template_scope *inner = l->derived_form == NULL ? &first : &extra_scope;
    for (size_t i = 0; l->derived_form != NULL && i < COUNT_OF(own); i++) {
        own[i] = (struct template_scope){inner, l->derived_form->extra_scopes[i].schema,
                                         l->derived_form->extra_scopes[i].values, 0};
        if (own[i].schema != NULL) inner = &own[i];
    }
    return document_make_from_values(&l->form, inner, l->data.evidence, &l->arena, out, &l->error);
}

static enum gz_err log_template_error(const struct complaint_builder *l, enum gz_err e)
{
    if (e == GZ_MALFORMED)
        log_line(LOG_ERROR, "court", "data/forms: line %zu: %s", l->error.line,
                 l->error.message == NULL ? "" : l->error.message);
    return e;
}

static enum gz_err fill_complaint(struct complaint_builder *l, struct paper *out)
{
    if (l->arena.p == NULL) return GZ_MEMORY;
    TRY(load_all_template_data(l));
    TRY(merge_complaint_templates(l));
    return fill_template_from_filed_suit(l, out);
}

enum gz_err filed_complaint_render_json(const struct filed_complaint *c, struct buf *out)
{
    DEFER(complaint_builder_fini) struct complaint_builder l = {.complaint = c,
                                                                .arena = memory_map_arena(MEMORY)};
    struct paper                                           paper = {.kind = PAPER_FILED};
    TRY(log_template_error(&l, fill_complaint(&l, &paper)));
    return court_document_to_json(&paper, out);
}

/* --- filling other forms with the complaint's data -------------------------------------------- */

static enum gz_err load_extra_template_values(struct complaint_builder *l, json_t *values)
{
    const size_t               room = json_object_size(values) + 1;
    struct template_field_set *m = &l->extra_fields;
    const char                *name;
    json_t                    *value;
    m->schema.facts = m->fields = arena_array(&l->arena, room, sizeof *m->fields);
    m->types = arena_array(&l->arena, room, sizeof *m->types);
    l->extra_values = arena_array(&l->arena, room, sizeof *l->extra_values);
    if (m->fields == NULL || m->types == NULL || l->extra_values == NULL) return GZ_MEMORY;
    json_object_foreach(values, name, value)
        TRY(add_template_field(l, m, bytes_str(name), BYTES_LIT("text")));
    return fill_template_fields(l, m, values, 1, l->extra_values);
}

static enum gz_err fill_form_with_complaint_data(struct complaint_builder                *l,
                                                 const struct form_filled_from_complaint *f,
                                                 struct paper                            *out)
{
    l->data.own.first = arena_alloc(&l->arena, l->party_fields.schema.size);
    if (l->data.own.first == NULL) return GZ_MEMORY;
    if (f->defendant != NULL) TRY(load_party_fields(l, f->defendant, 0, &l->data.own));
    TRY(load_extra_template_values(l, f->extra_values));
    l->form = (struct document_template){.texts = l->form.texts};
    l->derived_form = f;
    TRY(document_template_parse(
        built_in_template_text(f->snippets_file == NULL ? "forms/defence-texts" : f->snippets_file),
        &l->arena, &l->form, &l->error));
    TRY(document_template_parse(built_in_template_text(f->template_name), &l->arena, &l->form,
                                &l->error));
    return fill_template_from_filed_suit(l, out);
}

enum gz_err fill_other_form_from_filed_complaint(const struct filed_complaint            *c,
                                                 const struct form_filled_from_complaint *f)
{
    DEFER(complaint_builder_fini) struct complaint_builder l = {.complaint = c,
                                                                .arena = memory_map_arena(MEMORY)};
    struct paper complaint = {.kind = PAPER_FILED}, form = {.kind = PAPER_COMPLAINT};
    TRY(log_template_error(&l, fill_complaint(&l, &complaint)));
    TRY(log_template_error(&l, fill_form_with_complaint_data(&l, f, &form)));
    return f->on_filled(f->ctx, &form, &complaint);
}
