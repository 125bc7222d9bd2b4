#include "app/litigation/import/scan_name.h"

#include <string.h>

#include "app/loan/paper_name.h"
#include "base/ascii.h"
#include "base/identity_document.h"
#include "litigation/lenient_text_compare.h"

enum {
    NUMBER_BYTES_MIN = 3,
    NUMBER_BYTES_MAX = 120,
    DOCUMENT_NUMBER_MIN = 8,
    SUFFIX_DIGITS_MAX = 14, /* more digits beside a dash are somebody's number */
};

/* --- where a number can begin and end --------------------------------------------------------- */

static bool is_letter_or_digit(uint8_t c)
{
    return ascii_is_digit(c) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

static bool is_separator(uint8_t c)
{
    return c < 0x80 && !is_letter_or_digit(c);
}

static size_t length_of_run_from(struct bytes text, size_t at)
{
    size_t n = 0;
    while (at + n < text.n && is_letter_or_digit(text.p[at + n])) n++;
    return n;
}

/* A dash before a short number joins it to what precedes. So HT-1-2 is never taken for HT-1, even
 * if only that one is known. */
static bool is_joining_dash(struct bytes text, size_t at)
{
    if (at + 1 >= text.n || text.p[at] != '-' || !ascii_is_digit(text.p[at + 1])) return false;
    return length_of_run_from(text, at + 1) <= SUFFIX_DIGITS_MAX;
}

static bool is_inside_word(struct bytes text, size_t at)
{
    if (at == 0 || at == text.n) return false;
    return (text.p[at] & 0xc0) == 0x80 ||
           (is_letter_or_digit(text.p[at - 1]) && is_letter_or_digit(text.p[at]));
}

/* A name or an identity number before a dash is no part of the number that follows. */
static bool can_begin_number(struct bytes text, size_t at)
{
    if (is_inside_word(text, at) || is_separator(text.p[at])) return false;
    if (at == 0 || !is_joining_dash(text, at - 1)) return true;
    size_t before = 0;
    while (before + 1 < at && is_letter_or_digit(text.p[at - before - 2])) before++;
    return before == 0 || before == ID_NUMBER_SIZE;
}

static bool could_be_number(struct bytes text, size_t from, size_t to)
{
    bool has_digit = false;
    if (to - from < NUMBER_BYTES_MIN || to - from > NUMBER_BYTES_MAX) return false;
    if (is_inside_word(text, to) || is_joining_dash(text, to)) return false;
    if (is_separator(text.p[to - 1])) return false;
    for (size_t i = from; i < to; i++) {
        if (text.p[i] == '/') return false;
        has_digit |= ascii_is_digit(text.p[i]) || text.p[i] == 0xef; /* or a full-width one */
    }
    return has_digit;
}

/* --- the numbers in a name -------------------------------------------------------------------- */

/* The longer number wins, as 借字1号补 does over 借字1号. HT-1_2 may also be a page of HT-1. */
static bool is_part_of(struct bytes part, struct bytes whole)
{
    if (part.p < whole.p || part.p + part.n > whole.p + whole.n) return false;
    for (const uint8_t *c = whole.p; c < whole.p + whole.n; c++)
        if ((c < part.p || c >= part.p + part.n) && strchr("_ (", *c) != NULL) return false;
    return true;
}

static enum gz_err find_contracts_from(const struct scan_name_query *q, struct bytes text,
                                       size_t from, struct scan_name *out)
{
    for (size_t to = text.n; to > from; to--) {
        const struct bytes part = bytes_slice(text, from, to);
        bool               is_known;
        if (!could_be_number(text, from, to)) continue;
        if (out->contract_no.n > 0 && is_part_of(part, out->contract_no)) continue;
        TRY(q->is_contract(q->ctx, part, &is_known));
        if (!is_known) continue;
        if (out->contract_no.n > 0 && !id_numbers_match(part, out->contract_no))
            out->unusable_because = "文件名符合多个合同编号：请只写一个，页码写作“第2页”";
        out->contract_no = part;
    }
    return GZ_OK;
}

/* Beside a contract's number, a short run could as well be a date or a scanner's count. */
static bool is_persons_number(struct bytes run, struct date today, struct bytes contract_no)
{
    if (run.n < DOCUMENT_NUMBER_MIN || run.n > ID_NUMBER_SIZE) return false;
    if (contract_no.n > 0 && (run.n < ID_NUMBER_SIZE || bytes_eq(run, contract_no))) return false;
    uint8_t upper[ID_NUMBER_SIZE];
    for (size_t i = 0; i < run.n; i++) upper[i] = run.p[i] >= 'a' ? run.p[i] - 0x20 : run.p[i];
    run.p = upper;
    return check_digit_passes(credit_code_check(run)) ||
           check_digit_passes(identity_document_check(DOCUMENTS, run, today));
}

static void find_person(struct bytes text, struct date today, struct scan_name *out)
{
    for (size_t at = 0; at < text.n; at++) {
        const struct bytes run = bytes_slice(text, at, at + length_of_run_from(text, at));
        at += run.n;
        if (!is_persons_number(run, today, out->contract_no) || run.n < out->person.n) continue;
        if (run.n == out->person.n && !id_numbers_match(run, out->person))
            out->unusable_because = "文件名中有多个证件号码：请按人分开扫描";
        out->person = run;
    }
}

static enum gz_err find_contracts(const struct scan_name_query *q, struct bytes text,
                                  struct scan_name *out)
{
    for (size_t from = 0; from < text.n; from++)
        if (can_begin_number(text, from)) TRY(find_contracts_from(q, text, from, out));
    return GZ_OK;
}

/* A ZIP may be named after the first of several loans, so its files' own numbers come first. */
enum gz_err scan_name_read(const struct scan_name_query *q, struct scan_name *out)
{
    const char        *dot = strrchr(q->path, '.');
    const bool         has_extension = dot != NULL && strchr(dot, '/') == NULL;
    const struct bytes path = {(const uint8_t *)q->path,
                               has_extension ? (size_t)(dot - q->path) : strlen(q->path)};
    const struct bytes inside = paper_name_without_zip(path);
    const struct bytes zip = bytes_slice(path, 0, path.n - inside.n);
    *out = (struct scan_name){0};
    TRY(find_contracts(q, inside, out));
    if (out->contract_no.n == 0) TRY(find_contracts(q, zip, out));
    find_person(inside, q->today, out);
    if (out->contract_no.n == 0 && out->person.n == 0) find_person(zip, q->today, out);
    if (out->contract_no.n == 0 && out->person.n == 0)
        out->unusable_because = "文件名中没有已知的合同编号或证件号码：请核对，或先导入贷款";
    return GZ_OK;
}
