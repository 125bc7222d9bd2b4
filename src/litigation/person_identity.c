#include "litigation/person_identity.h"

#include "litigation/lenient_text_compare.h"

struct person_identity person_identity_of(struct bytes name, struct bytes number)
{
    if (bytes_eq(name, number)) return (struct person_identity){.name = name};
    return (struct person_identity){name, number, number};
}

static enum person_match compare_numbers(struct bytes a, struct bytes b)
{
    if (a.n == 0 || b.n == 0) return PERSONS_UNKNOWN;
    return id_numbers_match(a, b) ? PERSONS_SAME : PERSONS_DIFFER;
}

/* An old system stores any other character in place of a rare one. */
static enum person_match compare_names(struct bytes a, struct bytes b)
{
    if (a.n == 0 || b.n == 0) return PERSONS_UNKNOWN;
    const enum text_match_result match = texts_compare_leniently(a, b);
    if (match == TEXTS_SAME) return PERSONS_SAME;
    return match == TEXTS_DIFFER && texts_compare_leniently(b, a) == TEXTS_DIFFER ? PERSONS_DIFFER
                                                                                  : PERSONS_UNKNOWN;
}

enum person_match person_identity_compare(struct person_identity a, struct person_identity b)
{
    const enum person_match codes = compare_numbers(a.credit_code, b.credit_code);
    if (codes != PERSONS_UNKNOWN) return codes;
    const enum person_match numbers = compare_numbers(a.id_number, b.id_number),
                            names = compare_names(a.name, b.name);
    if (numbers == PERSONS_UNKNOWN) return names;
    return numbers == PERSONS_SAME && names == PERSONS_DIFFER ? PERSONS_UNKNOWN : numbers;
}
