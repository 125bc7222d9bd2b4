#include "app/litigation/import/sheet_survey.h"

#include "app/litigation/import/sheet_mapping.h"
#include <stdio.h>

#include "app/litigation/import/sheet_answer.h"
#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_debt_survey.h"
#include "compliance/tripwire.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/cell_sign.h"

enum { CAUSES_MAX = 200, CELLS_PER_CAUSE = 5 };
static const char *const origins[] = {"template", "guessed", "remembered", "chosen"};

static enum gz_err add_option(json_t *options, const char *value, struct bytes label)
{
    return json_append(options, JSON_OBJECT_OF(PUT("value", value), PUT("label", label)));
}

/* --- what may be chosen ----------------------------------------------------------------------- */

static enum gz_err add_unit_options(const struct sheet_column *c, json_t *units)
{
    if (c->traits & COLUMN_PROPORTION) {
        TRY(add_option(units, sheet_choices_unit_name(IN_PERCENT), BYTES_LIT("%")));
        return add_option(units, sheet_choices_unit_name(IN_FRACTION),
                          BYTES_LIT("小数（0.5 即 50%）"));
    }
    for (enum column_unit unit = IN_YUAN; unit < COLUMN_UNITS; unit++)
        if (c->type == (unit >= IN_PERCENT ? FIELD_RATE : FIELD_MONEY))
            TRY(add_option(units, sheet_choices_unit_name(unit),
                           bytes_str(sheet_choices_unit_label(unit))));
    return GZ_OK;
}

static enum gz_err encode_field(const struct sheet_column *c, json_t *fields)
{
    DEFER(json_unref) json_t *units = json_array();
    TRY(add_unit_options(c, units));
    return json_append(
        fields,
        JSON_OBJECT_OF(PUT("value", c->key), PUT("label", c->heading),
                       PUT("required", (bool)((c->traits & COLUMN_REQUIRED) != 0)),
                       PUT_IF(c->type == FIELD_MONEY, "is_amount", json_true()),
                       PUT_IF((c->traits & COLUMN_DEBT_PART) != 0, "is_debt_part", json_true()),
                       PUT_IF(json_array_size(units) > 0, "units", json_incref(units))));
}

static enum gz_err encode_kind(const struct sheet_kind *k, json_t *kinds)
{
    DEFER(json_unref) json_t *fields = json_array();
    for (size_t i = 0; i < k->columns_n; i++) TRY(encode_field(&k->columns[i], fields));
    return json_append(kinds, JSON_OBJECT_OF(PUT("value", k->name), PUT("label", k->label),
                                             PUT("fields", json_incref(fields))));
}

/* --- sheets and columns ----------------------------------------------------------------------- */

static enum gz_err add_first_values(const struct sample *sample, size_t column, json_t *values)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    for (size_t i = 0; i < sample->rows_n && json_array_size(values) < SHOWN_VALUES; i++) {
        const char *value = sheet_layout_copy_heading(&pool, sample->cells[i][column]);
        if (value[0] != 0 && cell_sign_of(bytes_str(value)) == SIGN_VALUE)
            TRY(json_append(values, json_string(value)));
    }
    return pool_check_for_failed_allocation(&pool);
}

static const char *name_stated_unit(const struct sheet_layout *l, const struct file_column *c)
{
    const struct sheet_unit own = l->text.head->units[c->cell];
    if (own.says == UNIT_YUAN) return sheet_unit_name(own);
    if (c->unit == IN_STATED) return sheet_unit_name((struct sheet_unit){UNIT_YUAN, c->power});
    return c->stated < IN_STATED ? sheet_choices_unit_label(c->stated) : "";
}

static enum gz_err encode_column(const struct import_sheet *s, const struct file_column *c,
                                 json_t *columns)
{
    const struct sheet_layout *l = s->layout;
    DEFER(json_unref) json_t  *values = json_array();
    char                       letters[3];
    sheet_layout_letters(c->cell, letters);
    if (tripwire_name(bytes_str(c->name)) == TRIPWIRE_NONE)
        TRY(add_first_values(l->sample, (size_t)(c - l->columns.all), values));
    return json_append(
        columns,
        JSON_OBJECT_OF(
            PUT("letters", letters), PUT("heading", c->heading),
            PUT("stated_unit", name_stated_unit(l, c)), PUT("values", json_incref(values)),
            PUT("use", sheet_assignment_use_name(s, c)),
            PUT_IF(c->unit != IN_NONE, "unit", sheet_choices_unit_name(c->unit)),
            PUT("origin", origins[c->use.origin]), PUT("needs_confirmation", c->needs_confirmation),
            PUT_IF(sheet_layout_has_unclear_role(s, c), "doubt", SHEET_UNCLEAR_ROLE),
            PUT_IF(c->resembles != UNDECIDED, "resembles",
                   s->kind->columns[c->resembles].heading)));
}

/* An answer is read like a cell, so a word's value is the word that people write. */
static enum gz_err add_answer_options(const struct sheet_column *c,
                                      const struct survey_names *names, json_t *options)
{
    for (const struct sheet_word *w = c->words; w != NULL && w->stored != NULL; w++) {
        const struct bytes word = bytes_slice(bytes_str(w->typed), 0, strcspn(w->typed, " "));
        if (w->stored[0] != 0)
            TRY(json_append(options, JSON_OBJECT_OF(PUT("value", word), PUT("label", word))));
    }
    POOL_EACH(name, names[c->names]) TRY(add_option(options, name->value, bytes_str(name->label)));
    return GZ_OK;
}

/* The bank need not have listed a court, but its officers and sub-branches must be known. */
static bool takes_typed_text(const struct sheet_column *c)
{
    if ((c->traits & COLUMN_IDENTITIES) != 0) return false;
    return c->words == NULL && (c->names == NAMES_NONE || c->names == NAMES_COURTS);
}

static const char *example_of_answer(const struct sheet_column *c)
{
    if (c->type == FIELD_MONEY) return "0";
    const bool is_own = c->example != NULL && strstr(c->example, SHEET_EXAMPLE) == NULL;
    return is_own ? c->example : c->type == FIELD_RATE ? "50%" : "";
}

static enum gz_err encode_question(const struct import_sheet *s, size_t field,
                                   const struct survey_names *names, json_t *questions)
{
    DEFER(json_unref) json_t  *options = json_array(), *columns = json_array();
    const struct sheet_column *c = &s->kind->columns[field];
    const struct field_answer *a = sheet_answer_find(s, field);
    const char                *if_unknown = sheet_answer_question(s, field);
    if (if_unknown == NULL) return GZ_OK;
    TRY(add_answer_options(c, names, options));
    POOL_EACH(other, s->layout->columns)
        if (sheet_answer_may_share(s, field, other))
            TRY(json_append(columns, json_string(other->heading)));
    return json_append(questions,
                       JSON_OBJECT_OF(PUT("field", c->key), PUT("label", c->heading),
                                      PUT("if_unknown", if_unknown),
                                      PUT("options", json_incref(options)),
                                      PUT("columns", json_incref(columns)),
                                      PUT_IF(takes_typed_text(c), "example", example_of_answer(c)),
                                      PUT_IF(a != NULL, "value", a->choice.value),
                                      PUT_IF(a != NULL, "column", a->choice.column),
                                      PUT_IF(a != NULL, "origin", origins[a->origin]),
                                      PUT_IF(a != NULL && a->fault != NULL, "fault", a->fault)));
}

static enum gz_err encode_sheet(const struct import_sheet *s, const struct survey_names *names,
                                json_t *sheets)
{
    DEFER(json_unref) json_t  *columns = json_array(), *missing = json_array();
    DEFER(json_unref) json_t  *questions = json_array(), *debt = NULL;
    const struct sheet_layout *l = s->layout;
    POOL_EACH(c, l->columns) TRY(encode_column(s, c, columns));
    TRY(sheet_debt_survey_encode(s, &debt));
    for (size_t i = 0; s->kind != NULL && i < s->kind->columns_n; i++) {
        if (sheet_assignment_lacks(s, i))
            TRY(json_append(missing, json_string(s->kind->columns[i].heading)));
        TRY(encode_question(s, i, names, questions));
    }
    return json_append(
        sheets, JSON_OBJECT_OF(
                    PUT("name", s->name), PUT("kind", s->kind == NULL ? USE_NONE : s->kind->name),
                    PUT("header_line", l->text.head == NULL ? 0U : l->text.head->line),
                    PUT_IF(l->is_read, "rows", s->rows.n + s->unreadable.n),
                    PUT_IF_ANY("unit_doubt", l->unit_doubt), PUT("missing", json_incref(missing)),
                    PUT("columns", json_incref(columns)), PUT("questions", json_incref(questions)),
                    PUT_IF(debt != NULL, "debt", json_incref(debt))));
}

/* --- words ------------------------------------------------------------------------------------ */

static bool is_known_name(const struct survey_names *names, const char *word)
{
    size_t found = 0;
    POOL_EACH(name, *names)
        found += strcmp(name->value, word) == 0 || strcmp(name->label, word) == 0;
    return found == 1; /* Two officers of one name need a choice. */
}

static enum gz_err add_meanings(const struct sheet_column *c, const struct survey_names *names,
                                json_t *options)
{
    for (const struct sheet_word *w = c->words; w != NULL && w->stored != NULL; w++)
        if (w->stored[0] != 0)
            TRY(add_option(options, w->stored,
                           bytes_slice(bytes_str(w->typed), 0, strcspn(w->typed, " "))));
    POOL_EACH(name, *names) TRY(add_option(options, name->value, bytes_str(name->label)));
    if ((c->traits & COLUMN_REQUIRED) != 0) return GZ_OK;
    return add_option(options, "", BYTES_LIT("不详，原文存为备注"));
}

static enum gz_err encode_words(const struct import_file *f, const struct sheet_column *c,
                                const struct survey_names *all_names, json_t *lists)
{
    DEFER(json_unref) json_t  *words = json_array(), *options = json_array();
    const struct survey_names *names =
        c->names == NAMES_NONE ? &(struct survey_names){0} : &all_names[c->names];
    POOL_EACH(w, f->reading->words)
        if (w->column == c && (w->means != NULL || !is_known_name(names, w->word)))
            TRY(json_append(words, JSON_OBJECT_OF(PUT("word", w->word), PUT("n", w->n),
                                                  PUT_IF_ANY("means", w->means))));
    if (json_array_size(words) == 0) return GZ_OK;
    TRY(add_meanings(c, names, options));
    return json_append(
        lists,
        JSON_OBJECT_OF(PUT("field", c->key), PUT("label", c->heading),
                       PUT("options", json_incref(options)), PUT("words", json_incref(words)),
                       PUT("needs_choice", (bool)!takes_typed_text(c)),
                       PUT_IF(takes_typed_text(c), "example", example_of_answer(c))));
}

enum gz_err sheet_survey_encode(const struct import_file *f,
                                const struct survey_names names[NAMES_KINDS], json_t **out)
{
    DEFER(json_unref) json_t *kinds = json_array(), *sheets = json_array(), *words = json_array();
    assert(f->reading->source.mapping.n == 0);
    for (const struct sheet_kind *const *k = f->reading->kinds; *k != NULL; k++) {
        TRY(encode_kind(*k, kinds));
        for (size_t i = 0; i < (*k)->columns_n; i++)
            TRY(encode_words(f, &(*k)->columns[i], names, words));
    }
    POOL_EACH(s, f->sheets) TRY(encode_sheet(s, names, sheets));
    return json_assign_or_fail_if_null(out, JSON_OBJECT_OF(PUT("is_complete", (bool)!f->is_blocked),
                                                           PUT("kinds", json_incref(kinds)),
                                                           PUT("sheets", json_incref(sheets)),
                                                           PUT("words", json_incref(words))));
}

/* --- faults ----------------------------------------------------------------------------------- */

static json_t *name_cell(const struct import_fault *fault)
{
    return fault->letters[0] == 0 ? json_sprintf("第 %u 行", fault->line)
                                  : json_sprintf("%s%u", fault->letters, fault->line);
}

json_t *sheet_survey_encode_fault(const struct import_fault *fault)
{
    return JSON_OBJECT_OF(PUT("line", fault->line), PUT("cell", name_cell(fault)),
                          PUT("column", fault->heading), PUT("cause", fault->cause),
                          PUT_IF(fault->sheet->file->sheets.n > 1, "sheet", fault->sheet->name),
                          PUT_IF(fault->blocks, "blocks", fault->blocks));
}

struct common_cause {
    const struct import_fault *first[CELLS_PER_CAUSE];
    size_t                     n;
};

static bool has_same_cause(const struct import_fault *a, const struct import_fault *b)
{
    return a->sheet == b->sheet && strcmp(a->heading, b->heading) == 0 &&
           strcmp(a->cause, b->cause) == 0;
}

/* The causes that hold back the whole file come first, so that none of them is cut off. */
static size_t gather_causes(const struct import_file *f, struct common_cause causes[CAUSES_MAX])
{
    size_t n = 0;
    for (int blocks = 1; blocks >= 0; blocks--)
        POOL_EACH(fault, f->faults) {
            size_t i = 0;
            if (fault->blocks != blocks) continue;
            while (i < n && !has_same_cause(causes[i].first[0], fault)) i++;
            if (i == CAUSES_MAX) continue;
            n += i == n;
            if (causes[i].n < CELLS_PER_CAUSE) causes[i].first[causes[i].n] = fault;
            causes[i].n++;
        }
    return n;
}

static enum gz_err add_causes(const struct import_file *f, json_t *list)
{
    struct common_cause causes[CAUSES_MAX] = {0};
    const size_t        n = gather_causes(f, causes);
    for (const struct common_cause *c = causes; c < causes + n; c++) {
        DEFER(json_unref) json_t  *cells = json_array();
        const struct import_fault *first = c->first[0];
        for (size_t i = 0; i < c->n && i < CELLS_PER_CAUSE; i++)
            TRY(json_append(cells, name_cell(c->first[i])));
        TRY(json_append(list,
                        JSON_OBJECT_OF(PUT("sheet", f->sheets.n > 1 ? first->sheet->name : ""),
                                       PUT("column", first->heading), PUT("cause", first->cause),
                                       PUT("n", c->n), PUT("cells", json_incref(cells)))));
    }
    return GZ_OK;
}

/* A sum of columns has one total, under its field's name. Reversals can leave none. */
static void select_totals(const struct import_sheet *s, struct mapping_column *columns)
{
    const size_t n = s->layout->text.mapping.columns_n;
    for (size_t i = 0; i < n; i++)
        if (columns[i].field != MAPPING_NO_FIELD &&
            money_fen(s->layout->reading.sums[columns[i].field]) < 0)
            columns[i].field = MAPPING_NO_FIELD;
    for (size_t i = n; i-- > 1;) {
        if (columns[i].field == MAPPING_NO_FIELD || columns[i].field != columns[i - 1].field)
            continue;
        columns[i - 1].header = bytes_str(s->kind->columns[columns[i].field].heading);
        columns[i].field = MAPPING_NO_FIELD;
    }
}

/* Names the columns by their whole headings, which are free of control characters. */
static enum gz_err encode_reading(const struct import_sheet *s, json_t **out)
{
    const struct sheet_layout *l = s->layout;
    struct batch_text          text = l->text;
    struct saved_head          head;
    struct mapping_column      columns[IMPORT_COLUMNS_MAX] = {0};
    (void)snprintf(text.sheet.name, sizeof text.sheet.name, "%s",
                   l->text.sheet.name[0] == 0 || strlen(s->name) > WORKBOOK_NAME_MAX ? ""
                                                                                     : s->name);
    if (text.head != NULL && s->file->reading->source.mapping.n == 0) {
        head = *text.head;
        head.header.passed_n = 0;
        POOL_EACH(c, l->columns) {
            head.names[c->cell] = bytes_str(c->group[0] == 0 ? c->name : c->heading);
            if (c->use.field == LEFT_OUT) head.header.passed[head.header.passed_n++] = c->cell;
        }
        text.head = &head;
        for (size_t i = 0; i < text.mapping.columns_n; i++) columns[i] = text.mapping.columns[i];
        select_totals(s, columns);
        text.mapping.columns = columns;
    }
    return batch_reading_json(&l->reading, &text, out);
}

static json_t *list_memo_columns(const struct import_file *f)
{
    json_t *headings = json_array();
    POOL_EACH(s, f->sheets)
        POOL_EACH(c, s->layout->columns)
            if (s->layout->is_read && c->use.field == KEPT_AS_TEXT)
                json_array_append_new(headings, json_string(c->heading));
    return headings;
}

static enum gz_err add_passed_lines(const struct import_sheet *s, json_t *lines)
{
    POOL_EACH(line, s->passed_lines) TRY(json_append(lines, json_integer(*line)));
    return GZ_OK;
}

static enum gz_err add_what_else_was_passed(const struct import_file  *f,
                                            const struct import_sheet *first, json_t *preview)
{
    DEFER(json_unref) json_t *skipped = json_array(), *sheets = json_array();
    POOL_EACH(sentence, f->skipped) TRY(json_append(skipped, json_string(*sentence)));
    POOL_EACH(s, f->sheets) {
        if (s == first || s->passed_lines.n == 0) continue;
        DEFER(json_unref) json_t *lines = json_array();
        TRY(add_passed_lines(s, lines));
        TRY(json_append(sheets,
                        JSON_OBJECT_OF(PUT("sheet", s->name), PUT("lines", json_incref(lines)))));
    }
    TRY(json_put(preview, "skipped", json_incref(skipped)));
    return json_put(preview, "passed_in_sheets", json_incref(sheets));
}

enum gz_err sheet_survey_add_reading(const struct import_file *f, json_t *preview)
{
    DEFER(json_unref) json_t  *faults = json_array(), *causes = json_array();
    DEFER(json_unref) json_t  *unread = json_array(), *passed = json_array(), *reading = NULL;
    const struct import_sheet *first = NULL;
    size_t                     hidden_rows = 0;
    for (size_t i = 0; i < f->faults.n && i < SURVEY_FAULTS_MAX; i++)
        TRY(json_append(faults, sheet_survey_encode_fault(&f->faults.all[i])));
    TRY(add_causes(f, causes));
    POOL_EACH(s, f->sheets) {
        hidden_rows += s->layout->hidden_rows;
        if (!s->layout->is_read) TRY(json_append(unread, json_string(s->name)));
        else if (first == NULL) first = s;
    }
    if (first == NULL) first = f->sheets.all;
    if (first == NULL) return GZ_MALFORMED;
    TRY(add_passed_lines(first, passed));
    TRY(add_what_else_was_passed(f, first, preview));
    TRY(encode_reading(first, &reading));
    const int e = json_object_update_new(
        preview,
        JSON_OBJECT_OF(PUT("read_as", json_incref(reading)), PUT("faults", json_incref(faults)),
                       PUT("faults_n", f->faults.n), PUT("causes", json_incref(causes)),
                       PUT("passed_lines", json_incref(passed)), PUT("hidden_rows", hidden_rows),
                       PUT("memo_columns", list_memo_columns(f)),
                       PUT("unread_sheets", json_incref(unread))));
    return e == 0 ? GZ_OK : GZ_MEMORY;
}
