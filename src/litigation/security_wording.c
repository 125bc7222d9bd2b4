#include "litigation/security_wording.h"

#include "base/err.h"

const char *const security_wording_kinds[SECURED_KINDS] = {"保证", "抵押", "质押", "其他"};

enum meaning {
    MEANS_KIND,
    MEANS_COLLATERAL,
    MEANS_ANY_SECURITY,
    MEANS_CREDIT,
    MEANS_NOT,
    MEANS_NOTHING,
    MEANS_AND,
    MEANS_UNKNOWN
};
/* A word comes before the shorter words with which it begins. */
static const struct word {
    const char             *text;
    enum meaning            meaning;
    enum loan_security_kind kind;
} words[] = {{"保证金", MEANS_KIND, SECURED_BY_PLEDGE},
             {"保证保险", MEANS_KIND, SECURED_OTHERWISE},
             {"保证", MEANS_KIND, SECURED_BY_GUARANTEE},
             {"联保", MEANS_KIND, SECURED_BY_GUARANTEE},
             {"连带", MEANS_KIND, SECURED_BY_GUARANTEE},
             {"保险", MEANS_KIND, SECURED_OTHERWISE},
             {"保函", MEANS_KIND, SECURED_OTHERWISE},
             {"抵质押", .meaning = MEANS_COLLATERAL},
             {"抵、质押", .meaning = MEANS_COLLATERAL},
             {"抵/质押", .meaning = MEANS_COLLATERAL},
             {"抵（质）押", .meaning = MEANS_COLLATERAL},
             {"抵(质)押", .meaning = MEANS_COLLATERAL},
             {"抵押", MEANS_KIND, SECURED_BY_MORTGAGE},
             {"按揭", MEANS_KIND, SECURED_BY_MORTGAGE},
             {"质押", MEANS_KIND, SECURED_BY_PLEDGE},
             {"担保方式", .meaning = MEANS_NOTHING},
             {"担保", .meaning = MEANS_ANY_SECURITY},
             {"非信用", .meaning = MEANS_ANY_SECURITY},
             {"信用", .meaning = MEANS_CREDIT},
             {"暂无", .meaning = MEANS_NOT},
             {"无需", .meaning = MEANS_NOT},
             {"无", .meaning = MEANS_NOT},
             {"免", .meaning = MEANS_NOT},
             {"不设", .meaning = MEANS_NOT},
             {"没有", .meaning = MEANS_NOT}};
static const char *const conjunctions[] = {"+", "＋", "、", "，", ",",  "；", ";", "/",
                                           "&", "及", "和", "与", "加", "并", " "};

/* Takes a known word, or else one byte. */
static struct word take_word(struct bytes *rest)
{
    struct word found = {"?", .meaning = MEANS_UNKNOWN};
    for (size_t i = 0; i < COUNT_OF(conjunctions); i++)
        if (bytes_starts(*rest, bytes_str(conjunctions[i])))
            found = (struct word){conjunctions[i], .meaning = MEANS_AND};
    for (size_t i = COUNT_OF(words); i-- > 0;)
        if (bytes_starts(*rest, bytes_str(words[i].text))) found = words[i];
    *rest = bytes_slice(*rest, bytes_str(found.text).n, rest->n);
    return found;
}

enum part { PART_EMPTY, PART_KNOWN, PART_UNKNOWN };

/* Reads up to the next conjunction. A negation holds only for the word directly after it. 担保 adds
 * nothing after a kind, as in 抵押担保. */
static enum part read_part(struct bytes *rest, struct security_overview *o)
{
    bool has_known = false, has_unknown = false;
    for (enum meaning before = MEANS_NOTHING; rest->n > 0 && before != MEANS_AND;) {
        const struct word w = take_word(rest);
        const bool        is_denied = before == MEANS_NOT;
        if (w.meaning == MEANS_KIND && !is_denied) o->is_complete = o->mentions[w.kind] = true;
        if (w.meaning == MEANS_COLLATERAL && !is_denied) o->mentions_collateral = true;
        if (w.meaning == MEANS_CREDIT) o->is_complete = true;
        if (w.meaning == MEANS_ANY_SECURITY && is_denied) o->is_complete = true;
        if (w.meaning == MEANS_ANY_SECURITY && before >= MEANS_NOTHING)
            o->mentions[SECURED_OTHERWISE] = true;
        has_known |= w.meaning < MEANS_NOTHING;
        has_unknown |= w.meaning == MEANS_UNKNOWN;
        before = w.meaning;
    }
    return has_known ? PART_KNOWN : has_unknown ? PART_UNKNOWN : PART_EMPTY;
}

/* A source's code, such as 02, may stand for 信用 just as well. */
static bool says_nothing(struct bytes text)
{
    static const char *const blanks[] = {"不详", "未知", "不适用", "待补充", "待定", "—", "——"};
    for (size_t i = 0; i < COUNT_OF(blanks); i++)
        if (bytes_eq(text, bytes_str(blanks[i]))) return true;
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] >= 0x80) return false;
    return true;
}

/* Unknown words alone, such as 存单, name some security. Beside known ones they may only explain
 * those, as in 抵押（房产、土地）, so a person must confirm that the list is whole. */
struct security_overview security_wording_read(struct bytes text)
{
    struct security_overview o = {.is_complete = bytes_eq(text, BYTES_LIT("无"))};
    bool                     is_any_understood = false, is_all_understood = true;
    if (says_nothing(text)) return o;
    while (text.n > 0) {
        const enum part part = read_part(&text, &o);
        is_any_understood |= part == PART_KNOWN;
        is_all_understood &= part != PART_UNKNOWN;
    }
    o.mentions[SECURED_OTHERWISE] |= !is_any_understood || o.mentions_collateral;
    o.is_complete &= is_all_understood && !o.mentions[SECURED_OTHERWISE];
    return o;
}

bool security_wording_take_owner(struct bytes *rest, struct bytes *owner)
{
    const struct bytes separator = BYTES_LIT(SECURITY_OWNERS_SEPARATOR);
    size_t             n = 0;
    if (rest->n == 0) return false;
    while (n < rest->n && !bytes_starts(bytes_slice(*rest, n, rest->n), separator)) n++;
    *owner = bytes_slice(*rest, 0, n);
    *rest = bytes_slice(*rest, n < rest->n ? n + separator.n : n, rest->n);
    return true;
}

bool security_wording_has_owner(struct bytes owners, struct bytes name)
{
    if (bytes_eq(owners, name)) return true;
    for (struct bytes owner; security_wording_take_owner(&owners, &owner);)
        if (bytes_eq(owner, name)) return true;
    return false;
}
