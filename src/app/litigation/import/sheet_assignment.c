#include "app/litigation/import/sheet_assignment.h"

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/case_column.h"
#include "app/litigation/import/sheet_debt.h"
#include "base/words.h"
#include "compliance/tripwire.h"
#include "intake/column_mapping_guess.h"
#include "intake/header_text.h"
#include "intake/header_to_field_match_score.h"
#include "litigation/suit_field_schema.h"

/* A sheet beside others is taken for a kind if it has so many of its columns, and expected ones. */
enum { FIT_COLUMNS = 3, FIT_EXPECTED = 2 };
/* What speaks for a kind. */
enum { PER_COLUMN = 2, PER_MISSING = -1, PER_MISSING_REQUIRED = -3, FOR_NAME = 5 };

static bool is_listed(const char *list, struct bytes word)
{
    return list != NULL && word.n > 0 && spaced_list_contains_word(bytes_str(list), word);
}

static size_t find_template_heading(const struct sheet_kind *k, struct bytes heading)
{
    const struct header_text says = header_text_read(heading);
    for (size_t i = 0; i < k->columns_n; i++) {
        const enum field_type type = k->columns[i].type;
        if (header_text_is(heading, bytes_str(k->columns[i].heading))) return i;
        if (!header_text_is(says.name, bytes_str(k->columns[i].heading))) continue;
        /* 罚息（%） is a rate, and no amount called 罚息. */
        if (says.is_percent && type != FIELD_RATE) continue;
        if (says.unit.says == UNIT_UNSAID || type == FIELD_MONEY) return i;
    }
    return UNDECIDED;
}

static size_t find_usual_heading(const struct sheet_kind *k, struct bytes heading)
{
    const size_t       own = find_template_heading(k, heading);
    const struct bytes name = header_text_read(heading).name;
    for (size_t i = 0; own == UNDECIDED && i < k->columns_n; i++)
        if (is_listed(k->columns[i].headings, name)) return i;
    return own;
}

size_t sheet_assignment_field_of(const struct sheet_kind *k, const char *heading)
{
    return find_usual_heading(k, bytes_str(heading));
}

bool sheet_assignment_knows(const void *kinds, struct bytes heading)
{
    for (const struct sheet_kind *const *k = kinds; *k != NULL; k++)
        if (find_usual_heading(*k, heading) != UNDECIDED) return true;
    return false;
}

/* --- one attempt, with one kind --------------------------------------------------------------- */

struct attempt {
    struct import_sheet     *sheet;
    const struct sheet_kind *kind;
    struct kind              fields;
    const char              *usual[CATALOG_FIELDS_MAX];
    bool                     is_taken[CATALOG_FIELDS_MAX];
    struct bytes             probes[IMPORT_COLUMNS_MAX]; /* the headings as they are compared */
    struct column_use        uses[IMPORT_COLUMNS_MAX];
};

/* Returns the kind's column that the guesser surely takes the heading for, or UNDECIDED. */
static size_t find_resembled_field(const struct attempt *t, struct bytes heading, unsigned least)
{
    size_t best = UNDECIDED;
    for (size_t i = 0; heading.n > 0 && i < t->kind->columns_n; i++) {
        const unsigned own = header_score_for_field(&t->fields, &t->fields.fields[i], heading);
        const unsigned usual =
            header_score_among_names(t->usual[i], t->fields.fields[i].type, heading);
        if (own < least && usual < least) continue;
        least = (own > usual ? own : usual) + 1;
        best = i;
    }
    return best;
}

static void cut_ending(struct bytes *text, const char *ending)
{
    if (bytes_ends(*text, bytes_str(ending))) text->n -= strlen(ending);
}

bool sheet_assignment_is_plain_group(const struct sheet_kind *k, const char *group)
{
    static const char *const endings[] = {"情况", "明细", "构成", "信息", "金额", "其中"};
    static const char *const times[] = {"当前", "目前", "现", "期末", "月末", "日", "底", "末"};
    struct bytes             name = header_text_read(bytes_str(group)).name;
    for (size_t i = 0; i < COUNT_OF(endings); i++) cut_ending(&name, endings[i]);
    /* 截至2026年11月30日 says only when. */
    const bool is_dated = bytes_starts(name, BYTES_LIT("截"));
    for (size_t i = 0; i < COUNT_OF(times); i++) {
        const uint8_t *at = name.n == 0 ? NULL : memmem(name.p, name.n, times[i], strlen(times[i]));
        if (at != NULL && (is_dated || at == name.p))
            name = bytes_slice(name, (size_t)(at - name.p) + strlen(times[i]), name.n);
    }
    return name.n == 0 || is_listed(k->amount_groups, name);
}

/* Two headings count together (执行 / 案号), or else the lower one alone. */
static void compare_heading(struct attempt *t, size_t i)
{
    const struct file_column *c = &t->sheet->layout->columns.all[i];
    const struct bytes        name = bytes_str(c->name);
    size_t                   *own = &t->uses[i].template_field;
    t->probes[i] = name;
    *own = find_template_heading(t->kind, name);
    if (c->group[0] == 0) return;
    DEFER(buf_fini) struct buf both = {0};
    t->sheet->pool->has_failed |=
        buf_add(&both, header_text_read(bytes_str(c->group)).name) != GZ_OK ||
        buf_add(&both, name) != GZ_OK;
    const size_t joined = find_usual_heading(t->kind, buf_bytes(&both));
    if (joined != UNDECIDED) {
        t->probes[i] = bytes_str(pool_copy_string(t->sheet->pool, buf_bytes(&both)));
        if (joined != *own) *own = find_template_heading(t->kind, t->probes[i]);
        return;
    }
    const size_t alone = find_resembled_field(t, name, NAME_PARTIAL);
    if (alone == UNDECIDED || t->kind->columns[alone].type != FIELD_MONEY) return;
    if (sheet_assignment_is_plain_group(t->kind, c->group)) return;
    t->probes[i] = (struct bytes){0};
    *own = UNDECIDED;
}

size_t sheet_assignment_find_field(const struct sheet_kind *k, const char *use)
{
    if (strcmp(use, USE_AS_TEXT) == 0) return KEPT_AS_TEXT;
    if (strcmp(use, USE_NONE) == 0) return LEFT_OUT;
    for (size_t i = 0; i < k->columns_n; i++)
        if (strcmp(k->columns[i].key, use) == 0) return i;
    return UNDECIDED;
}

static void take_field(struct attempt *t, struct column_use *use, size_t field)
{
    use->field = field;
    if (field < KEPT_AS_TEXT) t->is_taken[field] = true;
}

static bool is_heading_of_causes(const char *heading)
{
    return strcmp(heading, SHEET_CAUSES_HEADING) == 0;
}

bool sheet_assignment_has_same_headings(const struct sheet_choice *earlier,
                                        const struct sheet_layout *l)
{
    size_t then = earlier->columns.n, now = l->columns.n;
    then -= then > 0 && is_heading_of_causes(earlier->columns.all[then - 1].heading);
    now -= now > 0 && is_heading_of_causes(l->columns.all[now - 1].heading);
    for (size_t i = 0; then == now && i < now; i++)
        if (strcmp(earlier->columns.all[i].heading, l->columns.all[i].heading) != 0) return false;
    return then == now;
}

/* Such a heading leaves its column out, whatever is remembered. Only a choice for this very file
 * takes the column in. */
static bool is_marked_as_left_out(const struct file_column *c)
{
    return strstr(c->heading, "不导入") != NULL;
}

#define PLAIN_IDS    "证件号码 证件号 身份证号 身份证号码 被告身份证号 被告证件号码"
#define PLAIN_HOMES  "住所 住所地 住址 地址 联系地址 被告住址"
#define PLAIN_PHONES "电话 联系电话 联系方式 手机 手机号 手机号码 被告电话"

/* Such a heading means another person in a sheet of parties than in a ledger. */
static bool is_plain_heading_of_party(const struct attempt *t, size_t column, size_t field)
{
    return field < KEPT_AS_TEXT && (t->kind->columns[field].traits & COLUMN_FURTHER) != 0 &&
           is_listed(PLAIN_IDS " " PLAIN_HOMES " " PLAIN_PHONES,
                     header_text_read(t->probes[column]).name);
}

/* 借据号 stands for the contract's number only in a sheet that lacks that. */
static bool displaces_contract(const struct attempt *t, size_t column, size_t field)
{
    if (field != COLUMN_CONTRACT ||
        find_usual_heading(&balances_sheet_kind, t->probes[column]) != COLUMN_NOTE)
        return false;
    for (size_t i = 0; i < t->sheet->layout->columns.n; i++)
        if (find_usual_heading(t->kind, t->probes[i]) == COLUMN_CONTRACT) return true;
    return false;
}

/* A sheet of balances reads what another kind had to keep as text, or took for the contract. */
static bool is_made_for_other_kind(const struct attempt *t, const struct sheet_choice *earlier,
                                   size_t column, size_t field)
{
    if (strcmp(earlier->kind, t->kind->name) == 0) return false;
    const size_t usual = find_usual_heading(t->kind, t->probes[column]);
    if (usual == COLUMN_NOTE) return field != LEFT_OUT;
    return field == KEPT_AS_TEXT && usual != UNDECIDED &&
           (t->kind->columns[usual].traits & COLUMN_DEBT_PART) == 0;
}

/* Earlier releases proposed that, and costs are paid before everything else. */
static bool takes_damages_for_costs(const struct attempt *t, size_t column, size_t field)
{
    const size_t usual = find_usual_heading(t->kind, t->probes[column]);
    return usual != UNDECIDED && usual == sheet_assignment_find_field(t->kind, "damages") &&
           field == sheet_assignment_find_field(t->kind, "costs");
}

/* A person may choose one field twice: amounts are added, and of others he is told. What is
 * remembered gives way to an earlier choice. A memo of other headings may be a part of a sum
 * here. */
static void apply_choices(struct attempt *t, const struct sheet_choice *sheet, bool is_remembered)
{
    const bool is_for_such_sheet =
        !is_remembered || sheet_assignment_has_same_headings(sheet, t->sheet->layout);
    bool was_taken[CATALOG_FIELDS_MAX];
    memcpy(was_taken, t->is_taken, sizeof was_taken);
    for (size_t i = 0; i < t->sheet->layout->columns.n; i++)
        POOL_EACH(choice, sheet->columns) {
            struct column_use *use = &t->uses[i];
            if (use->field != UNDECIDED) break;
            if (strcmp(choice->heading, t->sheet->layout->columns.all[i].heading) != 0) continue;
            const size_t field = sheet_assignment_find_field(t->kind, choice->use);
            if (is_remembered && field < KEPT_AS_TEXT &&
                (t->kind->columns[field].type == FIELD_MONEY ? was_taken : t->is_taken)[field])
                continue;
            if (field == UNDECIDED || (field == KEPT_AS_TEXT && !is_for_such_sheet)) continue;
            if (!is_for_such_sheet && is_plain_heading_of_party(t, i, field)) continue;
            if (!is_for_such_sheet && displaces_contract(t, i, field)) continue;
            if (is_remembered && is_made_for_other_kind(t, sheet, i, field)) continue;
            if (is_remembered && takes_damages_for_costs(t, i, field)) continue;
            take_field(t, use, field);
            use->origin = is_remembered ? BY_MEMORY : BY_CHOICE;
            use->choice = choice;
            use->is_confirmed = choice->is_confirmed && is_for_such_sheet;
        }
}

static const struct sheet_choice *find_sheet_choice(const struct sheet_choices *c, const char *name)
{
    if (c == NULL) return NULL;
    POOL_EACH(sheet, c->sheets)
        if (strcmp(sheet->name, name) == 0) return sheet;
    return NULL;
}

const struct sheet_choice *sheet_assignment_chosen(const struct import_sheet *s)
{
    return find_sheet_choice(s->file->reading->source.choices, s->name);
}

/* The parts of a debt have the same keys in a sheet of balances as in one of loans or of cases. */
static bool is_remembered_for(const struct sheet_choice *earlier, const struct sheet_kind *k,
                              const struct sheet_layout *l)
{
    const bool has_debts = is_listed("loans cases", bytes_str(earlier->kind));
    return (strcmp(earlier->kind, k->name) == 0 || (k == &balances_sheet_kind && has_debts)) &&
           sheet_assignment_has_same_headings(earlier, l);
}

const struct sheet_choice *sheet_assignment_remembered(const struct import_sheet *s)
{
    const struct sheet_choices *all = s->file->reading->source.remembered;
    if (all == NULL) return NULL;
    POOL_EACH(sheet, all->sheets)
        if (is_remembered_for(sheet, s->kind, s->layout)) return sheet;
    return NULL;
}

/* --- headings that only their neighbours explain ---------------------------------------------- */

/* Gives the field, unless it has a column, the first open one with such a heading from `first`. */
static void propose_column(struct attempt *t, size_t first, const char *key, const char *headings)
{
    const size_t field = sheet_assignment_find_field(t->kind, key);
    for (size_t i = first; field != UNDECIDED && i < t->sheet->layout->columns.n; i++) {
        const struct bytes name = header_text_read(t->probes[i]).name;
        const bool is_open = t->uses[i].field == UNDECIDED ||
                             (t->uses[i].field == KEPT_AS_TEXT && t->uses[i].origin == BY_GUESS);
        if (t->is_taken[field] || !is_open || !is_listed(headings, name)) continue;
        take_field(t, &t->uses[i], field);
        t->uses[i].origin = BY_GUESS;
    }
}

/* Returns the first column that has the field or resembles it, or UNDECIDED. */
static size_t find_column_for(const struct attempt *t, const char *key)
{
    const size_t field = sheet_assignment_find_field(t->kind, key);
    for (size_t i = 0; field != UNDECIDED && i < t->sheet->layout->columns.n; i++)
        if (t->uses[i].field == field ||
            find_resembled_field(t, t->probes[i], NAME_PARTIAL) == field)
            return i;
    return UNDECIDED;
}

/* Returns the column from which plain headings are a guarantor's, or UNDECIDED. A sheet of
 * guarantors has no balance, and names a borrower only before them. */
static size_t find_columns_of_guarantor(const struct attempt *t)
{
    const size_t own = find_column_for(t, "guarantors"), borrower = find_column_for(t, "borrowers");
    if (own == UNDECIDED || find_column_for(t, "guarantor_ids") != UNDECIDED ||
        find_column_for(t, "principal") != UNDECIDED)
        return UNDECIDED;
    if (borrower == UNDECIDED) return 0;
    return borrower < own ? own : UNDECIDED;
}

/* A ledger's 身份 may also say 农户, so a column of roles is known by its cells. */
static bool holds_roles(const struct attempt *t, size_t column, size_t role_field)
{
    const struct sample *sample = t->sheet->layout->sample;
    size_t               roles = 0;
    for (size_t i = 0; i < sample->rows_n; i++) {
        roles += is_listed(UNCLEAR_ROLE, sample->cells[i][column]);
        for (const struct sheet_word *w = t->kind->columns[role_field].words; w->stored != NULL;
             w++)
            roles += is_listed(w->typed, sample->cells[i][column]);
    }
    return 2 * roles > sample->rows_n;
}

/* 身份证号 is the borrower's in a ledger, but not in a sheet of defendants or of guarantors. */
static void propose_party_columns(struct attempt *t)
{
    const size_t role = sheet_assignment_find_field(t->kind, "party_role");
    if (role == UNDECIDED) return;
    for (size_t i = 0; !t->is_taken[role] && i < t->sheet->layout->columns.n; i++) {
        if (t->uses[i].field != UNDECIDED || !holds_roles(t, i, role)) continue;
        take_field(t, &t->uses[i], role);
        t->uses[i].origin = t->uses[i].template_field == role ? BY_TEMPLATE : BY_GUESS;
    }
    if (t->is_taken[role]) {
        propose_column(t, 0, "party",
                       "当事人名称 当事人 当事人姓名 被告 被告姓名 被告名称 被执行人 姓名 名称");
        propose_column(t, 0, "party_id", PLAIN_IDS);
        propose_column(t, 0, "party_home", PLAIN_HOMES);
        propose_column(t, 0, "party_phone", PLAIN_PHONES);
        return;
    }
    const size_t first = find_columns_of_guarantor(t);
    if (first == UNDECIDED) return;
    propose_column(t, first, "guarantor_ids", PLAIN_IDS);
    propose_column(t, first, "guarantor_homes", PLAIN_HOMES);
    propose_column(t, first, "guarantor_phones", PLAIN_PHONES);
}

/* These count only where the usual heading is absent. */
static void propose_rarer_headings(struct attempt *t)
{
    if (strcmp(t->kind->name, "cases") != 0) return;
    propose_column(t, 0, "contract_no", "借据号 借据编号");
    propose_column(t, 0, "effective_on",
                   "法律文书生效日 法律文书生效日期 法律文书生效时间 文书生效日 裁判生效日");
}

static void propose_exact_headings(struct attempt *t)
{
    for (size_t i = 0; i < t->kind->columns_n; i++)
        if ((t->kind->columns[i].traits & COLUMN_EXACT) != 0)
            propose_column(t, 0, t->kind->columns[i].key, t->kind->columns[i].headings);
}

/* The guesser would take 客户号 for the customer's name, and 查封法院 for the trial court. */
static void keep_misleading_headings_as_text(struct attempt *t)
{
    for (size_t i = 0; i < t->sheet->layout->columns.n; i++) {
        const struct bytes name = header_text_read(t->probes[i]).name;
        if (t->uses[i].field != UNDECIDED ||
            !words_any_in(name, WORDS("客户号", "客户编号", "客户代码", "客户ID", "借款人编号",
                                      "查封法院", "冻结法院", "保全法院", "首封法院")))
            continue;
        t->uses[i].field = KEPT_AS_TEXT;
        t->uses[i].origin = BY_GUESS;
    }
}

static void apply_chosen_and_remembered(struct attempt *t)
{
    const struct sheet_source *source = &t->sheet->file->reading->source;
    const struct sheet_choice *chosen = sheet_assignment_chosen(t->sheet);
    if (chosen != NULL) apply_choices(t, chosen, false);
    for (size_t i = 0; i < t->sheet->layout->columns.n; i++)
        if (t->uses[i].field == UNDECIDED &&
            is_marked_as_left_out(&t->sheet->layout->columns.all[i]))
            t->uses[i].field = LEFT_OUT;
    if (source->remembered == NULL) return;
    POOL_EACH(sheet, source->remembered->sheets)
        if (is_remembered_for(sheet, t->kind, t->sheet->layout)) apply_choices(t, sheet, true);
    propose_party_columns(t);
    POOL_EACH(sheet, source->remembered->sheets)
        if (strcmp(sheet->kind, t->kind->name) == 0) apply_choices(t, sheet, true);
}

static void leave_out_what_is_no_data(struct attempt *t)
{
    const struct sheet_layout *l = t->sheet->layout;
    bool                       is_export = false;
    POOL_EACH(c, l->columns) is_export |= is_listed(t->kind->export_mark, bytes_str(c->name));
    for (size_t i = 0; i < l->columns.n; i++) {
        const struct bytes name = bytes_str(l->columns.all[i].name);
        const bool         is_calculated = is_export && is_listed(t->kind->calculated, name);
        const bool         is_ours = bytes_eq(name, BYTES_LIT(SHEET_CAUSES_HEADING));
        if (t->uses[i].field != UNDECIDED) continue;
        if (is_calculated || is_ours || header_text_counts_rows(name)) t->uses[i].field = LEFT_OUT;
    }
}

/* A heading that comes twice is left to the guesser. */
static void apply_template_headings(struct attempt *t)
{
    const size_t n = t->sheet->layout->columns.n;
    size_t       count[UNDECIDED + 1] = {0};
    for (size_t i = 0; i < n; i++)
        count[t->uses[i].template_field] += t->uses[i].field == UNDECIDED;
    for (struct column_use *use = t->uses; use < t->uses + n; use++) {
        const size_t field = use->template_field;
        if (use->field != UNDECIDED || field == UNDECIDED) continue;
        if (count[field] == 1 && !t->is_taken[field]) take_field(t, use, field);
    }
}

/* The guesser would take 本息余额 for the principal. */
static void keep_totals_as_text(struct attempt *t)
{
    const struct sheet_layout *l = t->sheet->layout;
    for (size_t i = 0; i < l->columns.n; i++) {
        if (t->uses[i].field != UNDECIDED) continue;
        if (!sheet_debt_names_total(t->kind, &l->columns.all[i])) continue;
        t->uses[i].field = KEPT_AS_TEXT;
        t->uses[i].origin = BY_GUESS;
    }
}

/* The columns into which ledgers split one amount. */
static const struct {
    const char *kind, *field, *headings;
} usual_addends[] = {
#define ON_AND_OFF_BOOKS                                                                           \
    "表内欠息 表外欠息 表内利息 表外利息 表内欠息余额 表外欠息余额 表内应收利息 表外应收利息"
    {"loans", "interest", ON_AND_OFF_BOOKS},
    {"cases", "interest", ON_AND_OFF_BOOKS},
    {"balances", "interest", ON_AND_OFF_BOOKS},
    {"balances", "costs", "律师费 保全费 公告费 评估费"},
    {"cases", "penalty", "罚息 复利 复息 欠罚息 欠复利 尚欠罚息 尚欠复利"},
    {"cases", "costs", "律师费 保全费 公告费 评估费"}};

static bool is_addend(const struct attempt *t, size_t column, const char *headings)
{
    return t->uses[column].field == UNDECIDED &&
           is_listed(headings, header_text_read(t->probes[column]).name);
}

static void propose_sums(struct attempt *t)
{
    const size_t n = t->sheet->layout->columns.n;
    for (size_t k = 0; k < COUNT_OF(usual_addends); k++) {
        if (strcmp(usual_addends[k].kind, t->kind->name) != 0) continue;
        const size_t field = sheet_assignment_find_field(t->kind, usual_addends[k].field);
        size_t       found = 0;
        for (size_t i = 0; i < n; i++) found += is_addend(t, i, usual_addends[k].headings);
        if (found < 2 || t->is_taken[field]) continue;
        for (size_t i = 0; i < n; i++) {
            if (!is_addend(t, i, usual_addends[k].headings)) continue;
            take_field(t, &t->uses[i], field);
            t->uses[i].origin = BY_GUESS;
        }
    }
}

static enum gz_err apply_guesses(struct attempt *t, struct kind_field *fields)
{
    const struct sheet_layout    *l = t->sheet->layout;
    struct guessed_column_mapping guess;
    for (size_t i = 0; i < t->kind->columns_n; i++)
        fields[i].derived = t->is_taken[i] || (t->kind->columns[i].traits & COLUMN_EXACT) != 0;
    for (size_t i = 0; i < l->columns.n; i++)
        l->sample->headers[i] = t->uses[i].field == UNDECIDED ? t->probes[i] : (struct bytes){0};
    TRY(guess_fields_by_headers(l->sample, &t->fields, t->usual,
                                t->sheet->file->reading->source.now, &guess));
    for (size_t i = 0; i < l->columns.n; i++) {
        const struct kind_field *field = guess.columns[i].field;
        if (t->uses[i].field != UNDECIDED) continue;
        take_field(t, &t->uses[i], field == NULL ? KEPT_AS_TEXT : (size_t)(field - fields));
        t->uses[i].origin = BY_GUESS;
    }
    return GZ_OK;
}

static enum gz_err try_kind(struct import_sheet *s, const struct sheet_kind *k, struct attempt *t)
{
    *t = (struct attempt){s, k, .fields = sheet_layout_fields(s->pool, k, NAMED_BY_KEY)};
    TRY(pool_check_for_failed_allocation(s->pool));
    for (size_t i = 0; i < k->columns_n; i++)
        t->usual[i] = k->columns[i].headings == NULL ? "" : k->columns[i].headings;
    for (size_t i = 0; i < s->layout->columns.n; i++) {
        /* What authenticates a person is never kept, whoever chooses it. */
        const bool is_secret = tripwire_name(bytes_str(s->layout->columns.all[i].name));
        t->uses[i].field = is_secret ? LEFT_OUT : UNDECIDED;
        compare_heading(t, i);
    }
    apply_chosen_and_remembered(t);
    leave_out_what_is_no_data(t);
    apply_template_headings(t);
    keep_totals_as_text(t);
    propose_sums(t);
    propose_exact_headings(t);
    keep_misleading_headings_as_text(t);
    TRY(apply_guesses(t, (struct kind_field *)(uintptr_t)t->fields.fields));
    propose_rarer_headings(t);
    return GZ_OK;
}

/* --- choosing the kind ------------------------------------------------------------------------ */

/* Returns false if the sheet does not look like the kind at all. */
static bool weigh_attempt(const struct attempt *t, long *weight)
{
    const struct import_sheet *s = t->sheet;
    size_t                     taken = 0, expected = 0, missing = 0, vital = 0;
    for (size_t i = 0; i < t->kind->columns_n; i++) {
        const bool is_expected = sheet_assignment_expects(&t->kind->columns[i]);
        taken += t->is_taken[i];
        expected += is_expected && t->is_taken[i];
        missing += is_expected && !t->is_taken[i];
        vital += (t->kind->columns[i].traits & COLUMN_REQUIRED) != 0 && !t->is_taken[i];
    }
    *weight =
        PER_COLUMN * (long)taken + PER_MISSING * (long)missing + PER_MISSING_REQUIRED * (long)vital;
    if (strstr(s->name, t->kind->label) != NULL) *weight += FOR_NAME;
    if (s->file->sheets.n == 1) return true;
    return taken >= FIT_COLUMNS && (expected >= FIT_EXPECTED || missing == 0);
}

static bool is_offered_kind(const struct sheet_source *source, const char *name)
{
    for (const struct sheet_kind *const *k = source->kinds; *k != NULL; k++)
        if (strcmp((*k)->name, name) == 0) return true;
    return false;
}

/* Returns the name of the kind that a person has given this sheet, or NULL. */
static const char *find_chosen_kind(const struct import_sheet *s)
{
    const struct sheet_choice *chosen = sheet_assignment_chosen(s);
    if (chosen == NULL) return NULL;
    const bool is_known = strcmp(chosen->kind, USE_NONE) == 0 ||
                          is_offered_kind(&s->file->reading->source, chosen->kind);
    return is_known ? chosen->kind : NULL;
}

/* The same for now or earlier. Leaving a sheet out is never remembered for another name: last
 * year's and this year's look alike. */
static const char *find_decided_kind(const struct import_sheet *s)
{
    const struct sheet_source *source = &s->file->reading->source;
    if (find_chosen_kind(s) != NULL) return find_chosen_kind(s);
    if (source->remembered == NULL) return NULL;
    const struct sheet_choice *named = find_sheet_choice(source->remembered, s->name);
    if (named != NULL && sheet_assignment_has_same_headings(named, s->layout) &&
        (strcmp(named->kind, USE_NONE) == 0 || is_offered_kind(source, named->kind)))
        return named->kind;
    POOL_EACH(earlier, source->remembered->sheets)
        if (is_offered_kind(source, earlier->kind) &&
            sheet_assignment_has_same_headings(earlier, s->layout))
            return earlier->kind;
    return NULL;
}

static void adopt_attempt(const struct attempt *t)
{
    struct sheet_layout *l = t->sheet->layout;
    t->sheet->kind = t->kind;
    memset(l->of_field, 0, sizeof l->of_field);
    for (size_t i = 0; i < l->columns.n; i++) {
        struct file_column *c = &l->columns.all[i];
        c->use = t->uses[i];
        c->resembles = UNDECIDED;
        if (c->use.field < KEPT_AS_TEXT && l->of_field[c->use.field] == NULL)
            l->of_field[c->use.field] = c;
        if (c->use.field != KEPT_AS_TEXT) continue;
        const bool   is_grouped_away = t->probes[i].n == 0;
        const size_t field = find_resembled_field(
            t, is_grouped_away ? bytes_str(c->name) : t->probes[i], NAME_SYNONYM);
        /* 已收回 / 本金 beside the real 本金 needs no second look. */
        if (field != UNDECIDED && !(is_grouped_away && t->is_taken[field])) c->resembles = field;
    }
}

/* Nearly every export has 贷款 in its name, so only the template's own name counts for loans. */
static bool is_named_after_kind(const struct attempt *t)
{
    const char *name = t->sheet->name, *found = strstr(name, t->kind->label);
    if (t->kind != &loans_sheet_kind) return found != NULL;
    return found == name && strcspn(name, ".") == strlen(t->kind->label);
}

/* A heading that only resembles a suit's day must not make a ledger. Nor must 生效日期, which is
 * also a drawdown's. */
static bool is_telling_column(const struct attempt *t, size_t i)
{
    const struct column_use *use = &t->uses[i];
    const struct bytes       heading = t->probes[i];
    if (use->field >= KEPT_AS_TEXT ||
        (t->kind->columns[use->field].traits & COLUMN_TELLS_KIND) == 0)
        return false;
    if (t->kind == &case_sheet_kind && find_usual_heading(&loans_sheet_kind, heading) != UNDECIDED)
        return false;
    return use->origin != BY_GUESS || find_usual_heading(t->kind, heading) != UNDECIDED ||
           words_any_in(heading, WORDS("法院", "案号"));
}

/* `principal` is the heading that a sheet of balances would take for that. 应还本金 only resembles
 * its own. */
static bool is_told_from_balances(const struct attempt *t, struct bytes principal)
{
    for (size_t i = 0; i < t->sheet->layout->columns.n; i++)
        if (is_telling_column(t, i)) return true;
    return is_named_after_kind(t) ||
           (find_usual_heading(&balances_sheet_kind, principal) == UNDECIDED &&
            find_usual_heading(t->kind, principal) != UNDECIDED);
}

/* Sets *out to the heading of the principal, if the sheet could be one of balances. */
static enum gz_err find_heading_of_principal(struct import_sheet *s, struct attempt *t,
                                             struct bytes *out)
{
    if (!is_offered_kind(&s->file->reading->source, balances_sheet_kind.name)) return GZ_OK;
    TRY(try_kind(s, &balances_sheet_kind, t));
    if (!t->is_taken[COLUMN_CONTRACT] && !t->is_taken[COLUMN_NOTE]) return GZ_OK;
    for (size_t i = 0; i < s->layout->columns.n; i++)
        if (t->uses[i].field == BALANCES_PRINCIPAL) *out = t->probes[i];
    return GZ_OK;
}

/* `decided` may be NULL. With a `principal`, only a kind that the sheet tells is taken. */
static enum gz_err adopt_best_kind(struct import_sheet *s, const char *decided,
                                   struct bytes principal)
{
    struct attempt t;
    long           most = 0, weight;
    for (const struct sheet_kind *const *k = s->file->reading->source.kinds; *k != NULL; k++) {
        if (decided != NULL ? strcmp(decided, (*k)->name) != 0 : *k == &balances_sheet_kind)
            continue;
        TRY(try_kind(s, *k, &t));
        const bool fits = weigh_attempt(&t, &weight) || decided != NULL;
        if (principal.n > 0 ? !is_told_from_balances(&t, principal) : !fits) continue;
        if (s->kind != NULL && weight <= most) continue;
        most = weight;
        adopt_attempt(&t);
    }
    return pool_check_for_failed_allocation(s->pool);
}

/* That an earlier sheet with these headings brought new loans or cases says nothing about this
 * one's unknown contracts. So such a kind is remembered only for a sheet that tells it. */
static enum gz_err assign_sheet(struct import_sheet *s)
{
    const char *decided = find_decided_kind(s), *of_file = s->file->reading->source.choices->kind;
    struct attempt t;
    struct bytes   principal = {0};
    if (decided == NULL ||
        (find_chosen_kind(s) == NULL && is_listed("loans cases balances", bytes_str(decided))))
        TRY(find_heading_of_principal(s, &t, &principal));
    if (principal.n == 0) return adopt_best_kind(s, decided, principal);
    if (decided == NULL || strcmp(decided, balances_sheet_kind.name) != 0) {
        TRY(adopt_best_kind(s, decided, principal));
        if (s->kind == NULL && decided != NULL) TRY(adopt_best_kind(s, NULL, principal));
    }
    if (s->kind != NULL) return GZ_OK;
    const bool is_answered = of_file != NULL && of_file[0] != 0;
    return adopt_best_kind(s, is_answered ? of_file : balances_sheet_kind.name, (struct bytes){0});
}

/* Whether the sheet has a contract's freezes or parties, and no debt. */
static bool only_adds_to_contracts(const struct attempt *t)
{
    unsigned traits = 0;
    for (size_t i = 0; i < t->kind->columns_n; i++)
        if (t->is_taken[i]) traits |= t->kind->columns[i].traits;
    return t->is_taken[0] && (traits & (COLUMN_FURTHER | COLUMN_DEBT_PART)) == COLUMN_FURTHER;
}

/* Such a sheet has too few columns to show its kind, but another sheet of the file does. */
static enum gz_err join_kind_of_other_sheet(struct import_sheet *s)
{
    const struct sheet_kind *tried = s->kind;
    struct attempt           t;
    POOL_EACH(other, s->file->sheets) {
        if (other->kind == NULL || other->kind == s->kind || other->kind == tried) continue;
        tried = other->kind;
        TRY(try_kind(s, tried, &t));
        if (!only_adds_to_contracts(&t)) continue;
        adopt_attempt(&t);
        break;
    }
    return pool_check_for_failed_allocation(s->pool);
}

/* Loans and cases are imported apart, and the rows of a ledger find their owners just as well. */
static enum gz_err join_balances_to_ledger(struct import_sheet *s)
{
    struct attempt t;
    POOL_EACH(other, s->file->sheets) {
        if (s->kind != &balances_sheet_kind || other->kind != &case_sheet_kind) continue;
        TRY(try_kind(s, other->kind, &t));
        adopt_attempt(&t);
    }
    return GZ_OK;
}

enum gz_err sheet_assignment_make_all(struct import_file *f)
{
    POOL_EACH(s, f->sheets)
        if (s->layout->columns.n > 0) TRY(assign_sheet(s));
    POOL_EACH(s, f->sheets)
        if (s->layout->columns.n > 0 && find_decided_kind(s) == NULL)
            TRY(join_kind_of_other_sheet(s));
    POOL_EACH(s, f->sheets)
        if (find_chosen_kind(s) == NULL) TRY(join_balances_to_ledger(s));
    return GZ_OK;
}

bool sheet_assignment_lacks(const struct import_sheet *s, size_t field)
{
    const unsigned traits = s->kind->columns[field].traits;
    if ((traits & COLUMN_OR_NEXT) != 0 && import_sheet_has_column(s, field + 1)) return false;
    return (traits & COLUMN_REQUIRED) != 0 && !import_sheet_has_column(s, field);
}

enum gz_err sheet_assignment_list_missing(const struct import_sheet *s, struct buf *out)
{
    for (size_t i = 0; i < s->kind->columns_n; i++)
        if (sheet_assignment_lacks(s, i))
            TRY(buf_add_all(out, out->n > 0 ? "、" : "", s->kind->columns[i].heading));
    return GZ_OK;
}

const char *sheet_assignment_use_name(const struct import_sheet *s, const struct file_column *c)
{
    if (c->use.field < KEPT_AS_TEXT) return s->kind->columns[c->use.field].key;
    return c->use.field == KEPT_AS_TEXT ? USE_AS_TEXT : USE_NONE;
}
