#include "litigation/security_wording.h"

#include "base/err.h"

const char *const security_wording_kinds[SECURED_KINDS] = {"保证", "抵押", "质押", "其他"};

enum meaning { MEANS_KIND, MEANS_ANY_SECURITY, MEANS_CREDIT, MEANS_NOT, MEANS_NOTHING };
/* A word comes before the shorter words with which it begins. */
static const struct word {
    const char             *text;
    enum meaning            meaning;
    enum loan_security_kind kind;
} words[] = {{"保证金", MEANS_KIND, SECURED_BY_PLEDGE},
             {"保证保险", MEANS_KIND, SECURED_OTHERWISE},
             {"保证", MEANS_KIND, SECURED_BY_GUARANTEE},
             {"联保", MEANS_KIND, SECURED_BY_GUARANTEE},
             {"抵质押", MEANS_KIND, SECURED_OTHERWISE},
             {"抵押", MEANS_KIND, SECURED_BY_MORTGAGE},
             {"按揭", MEANS_KIND, SECURED_BY_MORTGAGE},
             {"质押", MEANS_KIND, SECURED_BY_PLEDGE},
             {"担保方式", .meaning = MEANS_NOTHING},
             {"担保", .meaning = MEANS_ANY_SECURITY},
             {"信用", .meaning = MEANS_CREDIT},
             {"无需", .meaning = MEANS_NOT},
             {"无", .meaning = MEANS_NOT},
             {"免", .meaning = MEANS_NOT},
             {"不设", .meaning = MEANS_NOT},
             {"没有", .meaning = MEANS_NOT}};

/* Takes a known word, or else one byte that means nothing. */
static struct word take_word(struct bytes *rest)
{
    struct word found = {" ", .meaning = MEANS_NOTHING};
    for (size_t i = COUNT_OF(words); i-- > 0;)
        if (bytes_starts(*rest, bytes_str(words[i].text))) found = words[i];
    *rest = bytes_slice(*rest, bytes_str(found.text).n, rest->n);
    return found;
}

/* A negation holds only for the word directly after it. 担保 adds nothing after a kind, as in
 * 抵押担保. */
struct security_overview security_wording_read(struct bytes text)
{
    struct security_overview o = {.is_complete = bytes_eq(text, BYTES_LIT("无"))};
    for (enum meaning before = MEANS_NOTHING; text.n > 0;) {
        const struct word w = take_word(&text);
        if (w.meaning == MEANS_KIND && before != MEANS_NOT)
            o.is_complete = o.mentions[w.kind] = true;
        if (w.meaning == MEANS_CREDIT) o.is_complete = true;
        if (w.meaning == MEANS_ANY_SECURITY && before == MEANS_NOT) o.is_complete = true;
        if (w.meaning == MEANS_ANY_SECURITY && before == MEANS_NOTHING)
            o.mentions[SECURED_OTHERWISE] = true;
        before = w.meaning;
    }
    o.is_complete &= !o.mentions[SECURED_OTHERWISE];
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
