#include "litigation/person_identity.h"

#include "check.h"

#define ID    "37999919880101123X"
#define OTHER "379999198801011248"
#define CODE  "91379999MA0KD1011A"

static struct person_identity who(const char *name, const char *id_number, const char *credit_code)
{
    return (struct person_identity){bytes_str(name), bytes_str(id_number), bytes_str(credit_code)};
}

static void assert_match(struct person_identity a, struct person_identity b,
                         enum person_match match)
{
    assert_int_equal(person_identity_compare(a, b), match);
    assert_int_equal(person_identity_compare(b, a), match);
}

static void numbers_decide_before_names(void **)
{
    assert_match(who("张三", ID, ""), who("张三", OTHER, ""), PERSONS_DIFFER);
    assert_match(who("张三", ID, ""), who("", "37999919880101123x", ""), PERSONS_SAME);
    assert_match(who("甲公司", ID, CODE), who("乙公司", OTHER, CODE), PERSONS_SAME);
    assert_match(who("甲公司", ID, CODE), who("甲公司", ID, "91379999MA0KD1022B"), PERSONS_DIFFER);
}

static void names_decide_without_comparable_numbers(void **)
{
    assert_match(who("张三", "", ""), who("张 三", "", ""), PERSONS_SAME);
    assert_match(who("甲公司", ID, ""), who("甲公司", "", CODE), PERSONS_SAME);
    assert_match(who("张三", ID, ""), who("李四", "", ""), PERSONS_DIFFER);
}

static void a_doubt_is_no_answer(void **)
{
    assert_match(who("甲公司", ID, CODE), who("张三", ID, ""), PERSONS_UNKNOWN);
    assert_match(who("张三", "", ""), who("", ID, ""), PERSONS_UNKNOWN);
    assert_match(who("张䶮", "", ""), who("张三", "", ""), PERSONS_UNKNOWN);
    assert_match(who("张䶮", ID, ""), who("张?", ID, ""), PERSONS_SAME);
}

static void a_key_is_a_number_unless_it_is_the_name(void **)
{
    const struct person_identity numbered = person_identity_of(bytes_str("张三"), bytes_str(ID));
    assert_match(numbered, person_identity_of(bytes_str("张三"), bytes_str("张三")), PERSONS_SAME);
    assert_match(numbered, person_identity_of(bytes_str("张叁"), bytes_str(ID)), PERSONS_SAME);
    assert_match(numbered, who("甲公司", ID, CODE), PERSONS_DIFFER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(numbers_decide_before_names),
        cmocka_unit_test(names_decide_without_comparable_numbers),
        cmocka_unit_test(a_doubt_is_no_answer),
        cmocka_unit_test(a_key_is_a_number_unless_it_is_the_name),
    };
    RUN_TESTS(tests);
}
