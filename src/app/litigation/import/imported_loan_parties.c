/* Reads the persons and securities in a row of loans. */
#include <string.h>

#include "app/form/input_form.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/imported_loan.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/owner_word.h"
#include "app/litigation/import/sheet_answer.h"
#include "base/ascii.h"
#include "base/identity_document.h"
#include "base/text.h"
#include "base/words.h"
#include "litigation/suit_field_schema.h"

#define FAULT(...)   import_sheet_fault(at.sheet, at.row, __VA_ARGS__)
#define TEXT(column) import_row_text(at.row, column)
#define CELL(column) (at.row->cells[column])

enum { NUMBERS = 1, HOMES, PHONES }; /* how far these columns are from the names */

/* A list of persons in a row. */
struct party_columns {
    const char                   *role; /* NULL for the main borrower, whose number decides */
    size_t                        names;
    bool                          has_phones;
    size_t                        things; /* what they provide, or 0 */
    const struct imported_column *details;
};
static const struct imported_column borrower_details[] = {
    {LOANS_SERVICE_ADDRESS, "service_address"}, {0}};
static const struct imported_column firm_details[] = {{LOANS_HEAD, "person.name"},
                                                      {LOANS_HEAD_POST, "person.post"},
                                                      {LOANS_FIRM_TYPE, "enterprise.type"},
                                                      {LOANS_OWNERSHIP, "enterprise.ownership"},
                                                      {0}};
static const struct imported_column guarantee_details[] = {
    {LOANS_GUARANTEE_MODE, "guarantee.mode"},
    {LOANS_GUARANTEE_MONTHS, "guarantee.months"},
    {LOANS_GUARANTEE_MAX, "guarantee.max"},
    {LOANS_GUARANTEE_TITLE, "guarantee.title"},
    {LOANS_GUARANTEE_SIGNED, "guarantee.signed_on"},
    {LOANS_GUARANTEE_IN_CONTRACT, "guarantee.in_contract"},
    {LOANS_GUARANTEE_IS_MAX, "guarantee.is_max"},
    {0}};
static const struct imported_column security_details[] = {
    {LOANS_SECURITY_SIGNED, "security.signed_on"},
    {LOANS_SECURITY_REGISTERED, "security.registered"},
    {LOANS_SECURITY_MAX, "security.max"},
    {LOANS_SECURITY_FIXED, "security.fixed_on"},
    {LOANS_SECURITY_IN_CONTRACT, "security.in_contract"},
    {LOANS_SECURITY_IS_MAX, "security.is_max"},
    {0}};
static const struct imported_column no_details[] = {{0}};
static const struct party_columns   lists[] = {
    {NULL, LOANS_BORROWER, true, 0, borrower_details},
    {"共同借款人", LOANS_CO_BORROWERS, true, 0, no_details},
    {"保证人", LOANS_GUARANTORS, true, 0, guarantee_details},
    {"抵押人", LOANS_MORTGAGORS, false, LOANS_MORTGAGED, security_details},
    {"出质人", LOANS_PLEDGORS, false, LOANS_PLEDGED, security_details}};

struct row_person {
    const char *name, *number, *role, *thing;
    const char *document; /* the kind of paper that has the number, or "" */
    bool        is_firm;  /* or a shop */
    size_t      index;
};

bool imported_loan_is_main_role(struct bytes role)
{
    return spaced_list_contains_word(BYTES_LIT("企业 小微企业 个体工商户 小微企业主"), role);
}

const char *imported_loan_party_number(const struct imported_entry *party)
{
    const char *code = imported_entry_text(party, "credit_code");
    return code[0] != 0 ? code : imported_entry_text(party, "id_number");
}

/* --- one person ------------------------------------------------------------------------------- */

static bool sounds_like_firm(const char *name)
{
    return strlen(name) > strlen("欧阳某某") && strstr(name, "·") == NULL &&
           words_any_in(bytes_str(name), WORDS("公司", "合作社", "合伙", "厂", "店", "部", "中心"));
}

static bool is_one_name(const struct row_person *p)
{
    const struct bytes name = bytes_str(p->name);
    if (name.n == 0 ||
        words_any_in(name, WORDS("/", "／", "夫妇", "夫妻", "配偶", "公司及", "公司等")))
        return false;
    if (p->is_firm || sounds_like_firm(p->name)) return true;
    /* A space may pad a name of two characters, or divide a foreign one. */
    const bool may_be_two =
        name.p[0] >= 0x80 && name.n > strlen("张　三") && words_any_in(name, WORDS(" ", "　"));
    return !may_be_two && !words_any_in(name, WORDS("等", "(", "（"));
}

/* A provider who is a party already needs only his name. */
static const char *number_of_namesake(const struct imported_loan *loan, const char *name)
{
    const char *found = "";
    POOL_EACH(party, loan->parties) {
        const char *number = imported_loan_party_number(*party);
        if (number[0] == 0 || strcmp(imported_entry_text(*party, "name"), name) != 0) continue;
        if (found[0] != 0 && strcmp(found, number) != 0) return "";
        found = number;
    }
    return found;
}

/* One mistyped identity number in 31 has a credit code's check digit, but it keeps its birthday. A
 * firm's or a shop's code begins with 9, as no region's number does. */
static bool is_credit_code(struct bytes number)
{
    enum { BORN_AT = 6, BORN_DIGITS = 8, FIRST_YEAR = 1900, LAST_YEAR = 2099 };
    if (!check_digit_passes(credit_code_check(number))) return false;
    struct bytes digits = bytes_slice(number, BORN_AT, BORN_AT + BORN_DIGITS);
    struct date  born = {0};
    (void)ascii_take_digits(&digits, 4, &born.year);
    (void)ascii_take_digits(&digits, 2, &born.month);
    (void)ascii_take_digits(&digits, 2, &born.day);
    const bool has_birthday =
        digits.n == 0 && born.year >= FIRST_YEAR && born.year <= LAST_YEAR && date_is_real(born);
    return number.p[0] == '9' || !has_birthday;
}

static bool is_code_of_shop(const char *credit_code)
{
    return strncmp(credit_code, "92", 2) == 0;
}

static const char *main_role_of(const struct row_person *p)
{
    if (!p->is_firm) return "小微企业主";
    return is_code_of_shop(p->number) ? "个体工商户" : "企业";
}

bool imported_loan_is_of_company(const struct import_row *row)
{
    const char *number = import_row_text(row, LOANS_BORROWER_ID);
    if (number[0] == 0) return sounds_like_firm(import_row_text(row, LOANS_BORROWER));
    return is_credit_code(bytes_str(number)) && !is_code_of_shop(number);
}

static struct row_person read_person(const struct imported_loan *loan, struct import_place at,
                                     const struct party_columns *list, size_t i)
{
    const size_t      numbers = list->names + NUMBERS;
    struct row_person p = {import_row_value(at.row, list->names, i),
                           import_row_value(at.row, numbers, i),
                           list->role,
                           .thing = "",
                           .document = "",
                           .index = i};
    if (list->things != 0 && owner_word_means_borrower(p.name)) p.name = TEXT(LOANS_BORROWER);
    if (p.number[0] == 0 && list->things != 0) p.number = number_of_namesake(loan, p.name);
    const struct bytes number = bytes_str(p.number);
    if (number.n > 0 && check_digit_passes(identity_document_check(DOCUMENTS, number, loan->today)))
        p.document = identity_document_name(identity_document_of(number, loan->today));
    else if (number.n > 0 && is_credit_code(number)) p.is_firm = true;
    else if (number.n > 0)
        FAULT(numbers, "第 %zu 项不是有效的证件号码或统一社会信用代码：请核对", i + 1);
    if (p.document[0] != 0 && sounds_like_firm(p.name))
        FAULT(numbers, "第 %zu 项是单位：请填写统一社会信用代码，不填负责人的身份证号码", i + 1);
    if (!is_one_name(&p) || (list->things != 0 && owner_word_is_no_name(p.name)))
        FAULT(list->names, "无法确定有哪几人：请写出每人的全名，用顿号隔开，不加说明");
    if (p.is_firm) p.document = "营业执照";
    if (list->role == NULL && number.n == 0) p.is_firm = sounds_like_firm(p.name);
    if (p.role == NULL) p.role = main_role_of(&p);
    return p;
}

static bool is_entry_of(const struct imported_entry *e, const struct row_person *p)
{
    const char *number = imported_loan_party_number(e), *role = imported_entry_text(e, "role");
    if (imported_loan_is_main_role(bytes_str(role)))
        return imported_loan_is_main_role(bytes_str(p->role));
    if (strcmp(role, p->role) != 0 ||
        strcmp(imported_entry_text(e, "security.object"), p->thing) != 0)
        return false;
    if (number[0] != 0 && p->number[0] != 0) return strcmp(number, p->number) == 0;
    return strcmp(imported_entry_text(e, "name"), p->name) == 0;
}

static struct imported_entry *find_or_add_party(struct imported_loan *loan, struct import_place at,
                                                const struct row_person *p)
{
    POOL_EACH(known, loan->parties)
        if (is_entry_of(*known, p)) return *known;
    const char *title = imported_loan_is_main_role(bytes_str(p->role))
                            ? "借款人"
                            : imported_entry_format(loan->item, "%s%s", p->role, p->name);
    return imported_entry_add(
        &loan->parties, (struct imported_entry){"loan.party", title, loan->item, .place = at});
}

static void set_value(struct imported_entry *e, struct import_place at, size_t column,
                      const char *field, const char *text)
{
    imported_entry_set(e, (struct imported_value){field, text, at, column, VALUE_STATED});
}

static void set_first_value(struct imported_entry *e, struct import_place at, size_t column,
                            const char *field, const char *text)
{
    imported_entry_set(e, (struct imported_value){field, text, at, column, VALUE_AT_FIRST});
}

/* An answer for the whole sheet applies only to those for whom it was asked. A shop is no company,
 * and a row's maximum decides whether it is asked for having one, or for its day. */
static bool is_answer_for_others(struct import_place at, size_t column, const struct row_person *p)
{
    if (sheet_answer_find(at.sheet, column) == NULL) return false;
    switch (column) {
    case LOANS_HEAD_POST:
    case LOANS_FIRM_TYPE:
    case LOANS_OWNERSHIP: return is_code_of_shop(p->number);
    case LOANS_GUARANTEE_IS_MAX: return CELL(LOANS_GUARANTEE_MAX).n > 0;
    case LOANS_SECURITY_IS_MAX: return CELL(LOANS_SECURITY_MAX).n > 0;
    case LOANS_SECURITY_FIXED: return CELL(LOANS_SECURITY_MAX).n == 0;
    default: return false;
    }
}

static void copy_details(struct imported_entry *e, struct import_place at,
                         const struct imported_column *table, const struct row_person *p)
{
    for (; table->field != NULL; table++)
        if (!is_answer_for_others(at, table->column, p))
            set_value(e, at, table->column, table->field,
                      import_row_value(at.row, table->column, p->index));
}

static void add_party(struct imported_loan *loan, struct import_place at,
                      const struct party_columns *list, const struct row_person *p)
{
    struct imported_entry *e = find_or_add_party(loan, at, p);
    const size_t           numbers = list->names + NUMBERS;
    if (e == NULL) return;
    set_value(e, at, list->names, "name", p->name);
    set_value(e, at, numbers, p->is_firm ? "credit_code" : "id_number", p->number);
    set_first_value(e, at, numbers, "role", p->role);
    set_first_value(e, at, numbers, "id_type", p->document);
    set_value(e, at, list->things, "security.object", p->thing);
    const struct imported_column contact[] = {
        {list->names + HOMES, "address"},
        {list->names + PHONES, list->has_phones ? "phone" : NULL},
        {0}};
    imported_entry_copy_cells(e, at, contact, p->index);
    copy_details(e, at, list->details, p);
    if (list->role != NULL || !p->is_firm) return;
    copy_details(e, at, firm_details, p);
    set_value(e, at, LOANS_HEAD_ID, "id_number", TEXT(LOANS_HEAD_ID));
}

/* --- lists of persons ------------------------------------------------------------------------- */

static void require_one_each(struct import_place at, size_t names, size_t detail)
{
    if (CELL(detail).n > 0 && CELL(detail).n != CELL(names).n && !CELL(names).is_wrong)
        FAULT(detail, "有 %zu 项，而“%s”有 %zu 项：请按相同顺序逐项填写，用分号隔开，不详的写“无”",
              CELL(detail).n, import_sheet_heading(at.sheet, names), CELL(names).n);
}

/* One address may contain a comma, so commas divide a cell only if each person then has one. */
static void divide_homes_at_commas(struct import_place at, size_t names)
{
    struct import_cell *homes = &CELL(names + HOMES), divided = *homes;
    if (homes->n != 1 || CELL(names).n < 2) return;
    const struct bytes text = bytes_str(homes->all[0]);
    divided.all = NULL;
    divided.n = 0;
    for (size_t from = 0, to = 0; to < text.n;) {
        const size_t   before = to;
        const uint32_t rune = text_next_rune(text, &to);
        const bool     is_comma = rune == ',' || rune == U'，';
        if (!is_comma && to < text.n) continue;
        const struct bytes part =
            form_trim_whitespace(bytes_slice(text, from, is_comma ? before : to));
        const bool  is_gap = spaced_list_contains_word(BYTES_LIT("无 不详"), part);
        const char *home = is_gap ? "" : pool_copy_string(at.sheet->pool, part);
        POOL_APPEND(at.sheet->pool, divided, &home);
        from = to;
    }
    if (divided.n == CELL(names).n) *homes = divided;
}

static void check_lengths(struct import_place at, const struct party_columns *list)
{
    const size_t phones = list->names + PHONES;
    require_one_each(at, list->names, list->names + NUMBERS);
    require_one_each(at, list->names, list->names + HOMES);
    if (list->has_phones && CELL(phones).n > 0 && CELL(phones).n != CELL(list->names).n)
        import_sheet_set_aside(at.sheet, at.row, phones, "号码的个数与人数不同");
    for (const struct imported_column *d = list->details; d->field != NULL; d++)
        if (CELL(d->column).n > 1) require_one_each(at, list->names, d->column);
    if (list->things != 0 && CELL(list->things).n > 1 && CELL(list->names).n > 1)
        FAULT(list->things, "有多件担保物和多名所有人，无法对应：请复制该行，每行写一件担保物");
}

/* Appends a word to a value that every row may add to. */
static void mention_in_contract(struct imported_loan *loan, struct import_place at, size_t column,
                                const char *field, const char *word)
{
    struct imported_value *known = imported_entry_find(loan->contract, field);
    if (known == NULL) set_value(loan->contract, at, column, field, word);
    else if (word[0] != 0 && strstr(imported_entry_format(loan->item, "、%s、", known->text),
                                    imported_entry_format(loan->item, "、%s、", word)) == NULL)
        known->text = imported_entry_format(loan->item, "%s、%s", known->text, word);
}

/* Nobody is assumed to own a thing. Without an owner it is only mentioned, which stops a draft. */
static void mention_ownerless_things(struct imported_loan *loan, struct import_place at,
                                     const struct party_columns *list)
{
    if (list->things == 0 || CELL(list->things).n == 0 || CELL(list->names).n > 0) return;
    mention_in_contract(loan, at, list->things, "guarantee",
                        list->things == LOANS_PLEDGED ? "质押" : "抵押");
    import_sheet_set_aside(at.sheet, at.row, list->things, "未写明所有人");
}

/* A guarantor answers for another's debt (民法典 681), so he is none of the borrowers. */
static bool is_borrower(const struct imported_loan *loan, const struct row_person *p)
{
    POOL_EACH(party, loan->parties) {
        const char *role = imported_entry_text(*party, "role");
        const bool  borrows =
            imported_loan_is_main_role(bytes_str(role)) || strcmp(role, "共同借款人") == 0;
        if (borrows && strcmp(imported_loan_party_number(*party), p->number) == 0) return true;
    }
    return false;
}

static void read_list(struct imported_loan *loan, struct import_place at,
                      const struct party_columns *list)
{
    const size_t things_n = list->things == 0 ? 0 : CELL(list->things).n;
    divide_homes_at_commas(at, list->names);
    check_lengths(at, list);
    mention_ownerless_things(loan, at, list);
    for (size_t i = 0; i < CELL(list->names).n; i++) {
        struct row_person p = read_person(loan, at, list, i);
        if (at.row->is_wrong) continue;
        /* A bare name may be a firm's or a person's. The contract's record then mentions it. */
        if (list->names == LOANS_GUARANTORS && p.number[0] == 0) {
            mention_in_contract(loan, at, list->names, "guarantor.name", p.name);
            continue;
        }
        if (list->names == LOANS_GUARANTORS && is_borrower(loan, &p))
            FAULT(list->names,
                  "第 %zu 项是借款人，不能为自己作保证：请核对；提供抵押的，写作抵押人", i + 1);
        if (things_n == 0) add_party(loan, at, list, &p);
        for (size_t k = 0; k < things_n; k++) {
            p.thing = import_row_value(at.row, list->things, k);
            add_party(loan, at, list, &p);
        }
    }
}

void imported_loan_read_parties(struct imported_loan *loan, struct import_place at)
{
    if (CELL(LOANS_BORROWER).n > 1)
        FAULT(LOANS_BORROWER, "填有多人：请只写主借款人，其余写在“共同借款人”列");
    if (CELL(LOANS_TEMPLATE).n == 0 && imported_loan_is_of_company(at.row))
        set_value(loan->contract, at, LOANS_FIRM_TEMPLATE, "template_id",
                  TEXT(LOANS_FIRM_TEMPLATE));
    POOL_EACH(word, CELL(LOANS_SECURED))
        mention_in_contract(loan, at, LOANS_SECURED, "guarantee", *word);
    for (size_t i = 0; i < COUNT_OF(lists); i++) read_list(loan, at, &lists[i]);
}
