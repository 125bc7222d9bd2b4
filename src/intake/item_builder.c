#include "intake/item_builder.h"

#include <stdio.h>
#include <string.h>

#include "base/identity_document.h"
#include "base/text.h"
#include "base/twin_character.h"
#include "host/alarm.h"
#include "intake/cell_sign.h"
#include "intake/kind_file.h"

void item_builder_start(struct item_builder *m, unsigned line, struct time now, struct arena *arena)
{
    m->kind = NULL;
    m->line = line;
    m->now = now;
    m->arena = arena;
    m->values_n = m->defects_n = m->notices_n = 0;
    m->tripped = TRIPWIRE_NONE;
    memset(m->given, 0, sizeof m->given);
}

static void add_defect(struct item_builder *m, const struct intake_defect *d)
{
    if (m->defects_n < INTAKE_DEFECTS_MAX) m->defects[m->defects_n++] = *d;
}

void item_builder_refuse(struct item_builder *m, struct bytes column, enum cell_defect what)
{
    add_defect(m, &(struct intake_defect){.line = m->line,
                                          .column = column,
                                          .code = cell_defect_code(what),
                                          .hint = cell_defect_hint(what)});
}

void item_builder_notice(struct item_builder *m, struct bytes column, struct bytes field,
                         enum cell_defect what)
{
    if (m->notices_n == INTAKE_NOTICES_MAX) return;
    m->notices[m->notices_n++] = (struct intake_defect){.line = m->line,
                                                        .column = column,
                                                        .field = field,
                                                        .code = cell_defect_code(what),
                                                        .hint = cell_defect_hint(what)};
}

/* --- the tripwire ----------------------------------------------------------------------------- */

static void trip(struct item_builder *m, struct bytes column, struct bytes field,
                 enum tripwire what)
{
    if (what == TRIPWIRE_NONE) return;
    m->tripped = what;
    add_defect(m, &(struct intake_defect){.line = m->line,
                                          .column = column,
                                          .field = field,
                                          .code = tripwire_code(what),
                                          .hint = tripwire_hint(what)});
}

void item_builder_name(struct item_builder *m, struct bytes column, struct bytes name)
{
    trip(m, column, (struct bytes){0}, tripwire_name(name));
}

struct bytes item_builder_look(struct item_builder *m, struct bytes column, struct bytes text)
{
    const enum tripwire t = tripwire_text(text);
    trip(m, column, (struct bytes){0}, t);
    return t == TRIPWIRE_NONE ? text : (struct bytes){0};
}

/* Somebody has to look at the source that sends such things. */
static void alarm_of(const struct item_builder *m)
{
    const struct bytes kind = m->kind == NULL ? (struct bytes){0} : m->kind->name;
    if (m->tripped == TRIPWIRE_NONE) return;
    alarm_raise(ALARM_SECRET_REFUSED, "", "intake", "tripwire: refused code=%s kind=%.*s line=%u",
                tripwire_code(m->tripped), (int)kind.n, kind.n == 0 ? "" : (const char *)kind.p,
                m->line);
}

/* --- fields ----------------------------------------------------------------------------------- */

static void refuse_with(struct item_builder *m, size_t field, struct bytes column,
                        enum cell_defect what, const char *hint)
{
    add_defect(m, &(struct intake_defect){.line = m->line,
                                          .column = column,
                                          .field = m->kind->fields[field].name,
                                          .code = cell_defect_code(what),
                                          .hint = hint});
}

static void refuse_field(struct item_builder *m, size_t field, struct bytes column,
                         enum cell_defect what)
{
    refuse_with(m, field, column, what, cell_defect_hint(what));
}

bool item_is_event_number(struct bytes text)
{
    if (text.n == 0 || text.n > INTAKE_EVENT_NUMBER_MAX) return false;
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] < 0x20 || text.p[i] > 0x7e) return false;
    return text.p[0] != ' ' && text.p[text.n - 1] != ' ';
}

bool item_is_source(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t letter = text.p[i] | 0x20;
        const bool    digit = text.p[i] >= '0' && text.p[i] <= '9';
        if (!(letter >= 'a' && letter <= 'z') && !digit && text.p[i] != '.' && text.p[i] != '-' &&
            text.p[i] != '_')
            return false;
    }
    return text.n > 0 && text.n <= INTAKE_SOURCE_MAX && text.p[0] != '.' && text.p[0] != '-';
}

struct bytes item_builder_event_number(struct item_builder *m, struct bytes column,
                                       struct bytes text)
{
    const enum cell_defect typing =
        text.n == 0 ? CELL_EVENT_NUMBER : field_check_typing(FIELD_TEXT, text);
    if (typing == CELL_NONE && item_is_event_number(text) && cell_sign_of(text) == SIGN_VALUE)
        return item_builder_look(m, column, text);
    item_builder_refuse(m, column, typing == CELL_SCIENTIFIC ? typing : CELL_EVENT_NUMBER);
    return (struct bytes){0};
}

/* Nothing is made of it yet. */
static void give(struct item_builder *m, size_t field, struct bytes column)
{
    assert(!m->given[field]);
    m->given[field] = true;
    m->column[field] = column;
    m->made[field] = (struct field_value){0};
    m->by_field[field] = (struct intake_value){0};
}

/* By chance, a digest may have the form of a card's track. */
static bool is_digest(const struct kind_field *field, struct bytes text)
{
    uint8_t digest[32];
    return bytes_ends(field->name, BYTES_LIT("_sm3")) &&
           text_from_hex(text, digest, sizeof digest) == GZ_OK;
}

enum gz_err item_builder_text(struct item_builder *m, size_t field, struct bytes column,
                              struct bytes text)
{
    const struct kind_field *about = &m->kind->fields[field];
    struct field_value      *made = &m->made[field];
    give(m, field, column);
    TRY(twin_character_replace(&text, m->arena));
    if (text.n == 0 && about->required) refuse_field(m, field, column, CELL_REQUIRED);
    if (text.n == 0) return GZ_OK;
    assert(about->type != FIELD_FILE);
    /* What is no text has a form of its own, which nothing of class C3 has. */
    if (about->type == FIELD_TEXT && !is_digest(about, text))
        trip(m, column, about->name, tripwire_text(text));
    TRY(field_value_make(about, text, m->now, m->arena, made));
    if (made->defect != CELL_NONE) refuse_with(m, field, column, made->defect, made->hint);
    else m->by_field[field] = (struct intake_value){.field = about, .json = made->json};
    if (made->defect == CELL_NONE && made->notice != CELL_NONE)
        item_builder_notice(m, column, about->name, made->notice);
    return GZ_OK;
}

enum gz_err item_builder_constants(struct item_builder *m, const struct mapping *mapping)
{
    for (size_t i = 0; i < mapping->constants_n; i++) {
        const struct mapping_constant *c = &mapping->constants[i];
        if (m->given[c->field]) continue;
        TRY(item_builder_text(m, c->field, (struct bytes){0}, c->text));
        m->by_field[c->field].constant = true;
    }
    return GZ_OK;
}

void item_builder_spoilt(struct item_builder *m, size_t field, struct bytes column,
                         enum cell_defect what)
{
    give(m, field, column);
    m->made[field].defect = what;
    if (what != CELL_NONE) refuse_field(m, field, column, what);
}

enum gz_err item_builder_unread(struct item_builder *m, const struct mapping_column *column,
                                enum cell_defect what)
{
    const char *hint = cell_defect_hint(what);
    if (what == CELL_DATE_FORM) {
        char *form = arena_alloc(m->arena, CONVERSION_HINT_SIZE);
        if (form == NULL) return GZ_MEMORY;
        conversion_date_hint(&column->conversion, form);
        hint = form;
    }
    give(m, column->field, column->header);
    m->made[column->field].defect = what;
    refuse_with(m, column->field, column->header, what, hint);
    return GZ_OK;
}

void item_builder_original(struct item_builder *m, size_t field, struct bytes column,
                           const struct original *o, const struct intake_value *content)
{
    item_builder_spoilt(m, field, column, o->defect);
    if (o->defect != CELL_NONE) return;
    trip(m, column, m->kind->fields[field].name, tripwire_name(o->name));
    if (o->size > ORIGINAL_COURT_MAX)
        item_builder_notice(m, column, m->kind->fields[field].name, CELL_FILE_COURT);
    m->by_field[field] = (struct intake_value){.field = &m->kind->fields[field],
                                               .file_name = o->name,
                                               .media_type = o->media_type,
                                               .original = content->original,
                                               .file = content->file,
                                               .sealed = content->sealed};
}

bool item_builder_has(const struct item_builder *m, size_t field)
{
    return m->given[field] && m->by_field[field].field != NULL;
}

bool item_builder_got_text(const struct item_builder *m, size_t field)
{
    return item_builder_has(m, field) || (m->given[field] && m->made[field].defect != CELL_NONE);
}

/* A sentence about this item, in the arena. */
static void refuse_saying(struct item_builder *m, size_t field, enum cell_defect what,
                          const char *before, struct bytes word, const char *behind)
{
    const size_t size = strlen(before) + word.n + strlen(behind) + 1;
    char        *hint = arena_alloc(m->arena, size);
    if (hint != NULL)
        (void)snprintf(hint, size, "%s%.*s%s", before, (int)word.n, (const char *)word.p, behind);
    refuse_with(m, field, m->column[field], what, hint == NULL ? cell_defect_hint(what) : hint);
}

/* Of a value that has a form of its own, so that nothing in it is escaped. */
static struct bytes text_of(const struct intake_value *v)
{
    return bytes_slice(v->json, 1, v->json.n - 1);
}

/* Dates that may not precede another, where both stand there and are right. */
static void check_order(struct item_builder *m)
{
    for (size_t i = 0; i < m->kind->fields_n; i++) {
        const int first = m->kind->fields[i].not_before;
        if (first < 0 || !item_builder_has(m, i) || !item_builder_has(m, (size_t)first)) continue;
        if (date_to_days(m->made[i].date) < date_to_days(m->made[first].date))
            refuse_saying(m, i, CELL_ORDER, "早于“", m->kind->fields[first].label,
                          "”，请核对这两个日期");
    }
}

/* A penalty rate below the contract's may be true, but is usually a figure of another meaning. */
static void check_penalty_rate(struct item_builder *m)
{
    const size_t rate = kind_find(m->kind, BYTES_LIT("rate")), n = m->kind->fields_n;
    const size_t penalty = kind_find(m->kind, BYTES_LIT("penalty_rate"));
    if (rate == n || penalty == n || m->kind->fields[penalty].type != FIELD_RATE) return;
    if (!item_builder_has(m, rate) || !item_builder_has(m, penalty)) return;
    if (m->made[penalty].rate < m->made[rate].rate)
        item_builder_notice(m, m->column[penalty], m->kind->fields[penalty].name, CELL_PENALTY_LOW);
}

/* --- identity documents ----------------------------------------------------------------------- */

static bool offers_document(const struct kind_field *type, enum identity_document d)
{
    for (size_t i = 0; i < type->choices_n; i++)
        if (identity_document_named(type->choices[i]) == d) return true;
    return false;
}

/* The number is of the document that the other field names. A kind that does not know the right one
 * leaves nothing else to be said. */
static void check_document(struct item_builder *m, size_t field, size_t type)
{
    const struct bytes           number = text_of(&m->by_field[field]);
    const struct date            today = field_day(m->now);
    const enum identity_document is = identity_document_of(number, today),
                                 said = identity_document_named(text_of(&m->by_field[type]));
    if (said == DOCUMENTS || identity_document_check(said, number, today) == CHECK_DIGIT_OK) return;
    if (number.n != ID_NUMBER_SIZE)
        refuse_saying(m, field, CELL_ID_NUMBER, "", bytes_str(identity_document_form(said)), "");
    else if (offers_document(&m->kind->fields[type], is))
        refuse_saying(m, field, CELL_ID_NUMBER, "这是", bytes_str(identity_document_name(is)),
                      "的号码，请核对证件类型");
}

static void check_documents(struct item_builder *m)
{
    for (size_t i = 0; i < m->kind->fields_n; i++) {
        const int type = m->kind->fields[i].document;
        if (type >= 0 && item_builder_has(m, i) && item_builder_has(m, (size_t)type))
            check_document(m, i, (size_t)type);
    }
}

/* --- the end ---------------------------------------------------------------------------------- */

/* Is the value one of these choices of its enum? */
static bool is_choice(const struct intake_value *v, struct bytes choices)
{
    const struct bytes choice = text_of(v);
    for (size_t from = 0, to; from <= choices.n; from = to + 1) {
        to = from + bytes_find(bytes_slice(choices, from, choices.n), '|');
        if (bytes_eq(bytes_slice(choices, from, to), choice)) return true;
    }
    return false;
}

/* Fields that another one's choice asks for. */
static void check_needed(struct item_builder *m)
{
    for (size_t i = 0; i < m->kind->fields_n; i++) {
        const int when = m->kind->fields[i].when_field;
        if (when < 0 || item_builder_has(m, i) || !item_builder_has(m, (size_t)when)) continue;
        if (!is_choice(&m->by_field[when], m->kind->fields[i].when_choices)) continue;
        if (!item_builder_got_text(m, i))
            refuse_field(m, i, m->column[m->given[i] ? i : (size_t)when], CELL_REQUIRED_WHEN);
    }
}

/* With both a time and a day, readers could disagree about when the event happened. */
static void refuse_day_beside_time(struct item_builder *m, size_t time, size_t day)
{
    const size_t n = m->kind->fields_n;
    if (time < n && day < n && item_builder_has(m, time) && item_builder_has(m, day))
        refuse_field(m, day, m->column[day], CELL_TIME_AND_DAY);
}

static void check_time_or_day(struct item_builder *m)
{
    const struct kind *k = m->kind;
    const size_t       occurred = kind_find(k, BYTES_LIT("occurred_at"));
    refuse_day_beside_time(m, occurred, kind_day_field(k, occurred));
    if (bytes_eq(k->name, BYTES_LIT("loan.notice")))
        refuse_day_beside_time(m, kind_find(k, BYTES_LIT("delivered_at")),
                               kind_find(k, BYTES_LIT("delivered_on")));
}

void item_builder_end(struct item_builder *m, struct intake_item *out)
{
    if (m->kind != NULL) check_order(m);
    if (m->kind != NULL) check_penalty_rate(m);
    if (m->kind != NULL) check_documents(m);
    if (m->kind != NULL) check_needed(m);
    if (m->kind != NULL) check_time_or_day(m);
    for (size_t i = 0; m->kind != NULL && i < m->kind->fields_n; i++)
        if (item_builder_has(m, i)) m->values[m->values_n++] = m->by_field[i];
    alarm_of(m);
    out->line = m->line;
    out->kind = m->kind;
    out->values_n = m->values_n;
    out->values = m->values;
    out->defects_n = m->defects_n;
    out->defects = m->defects;
    out->notices_n = m->notices_n;
    out->notices = m->notices;
}
