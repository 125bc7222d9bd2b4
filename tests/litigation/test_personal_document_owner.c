#include "litigation/personal_document_owner.h"

#include "check.h"

#define HERS "37999919800101001X"

static enum personal_document_owner owner_for(const char                         *number,
                                              struct personal_document_attributes r)
{
    const struct document_viewer_identity reader = {bytes_str(number),
                                                    {BYTES_LIT("罗春燕"), BYTES_LIT("恒润五金店")}};
    return personal_document_owner_of(&r, &reader);
}

static void an_authorisation_is_its_subjects(void **)
{
    struct personal_document_attributes r = {BYTES_LIT("consent.grant"),
                                             .subject_name = BYTES_LIT("恒润五金店")};
    assert_int_equal(owner_for(HERS, r), PERSONAL_OF_VIEWER);
    r.subject_name = BYTES_LIT("宋海涛");
    assert_int_equal(owner_for(HERS, r), PERSONAL_OF_OTHER);
    r.subject_name = BYTES_LIT("");
    assert_int_equal(owner_for(HERS, r), PERSONAL_OWNER_UNKNOWN);
}

static void a_number_counts_before_a_name(void **)
{
    const struct personal_document_attributes r = {
        BYTES_LIT("identity.check"), .subject_name = BYTES_LIT("罗春燕"),
        .subject_number = BYTES_LIT("37999919800101001x")};
    assert_int_equal(owner_for(HERS, r), PERSONAL_OF_VIEWER);
    assert_int_equal(owner_for("379999198501010012", r), PERSONAL_OF_OTHER);
    assert_int_equal(owner_for("", r), PERSONAL_OF_VIEWER);
}

static void a_licence_and_a_contract_are_nobodys(void **)
{
    struct personal_document_attributes r = {BYTES_LIT("case.exhibit"),
                                             .title = BYTES_LIT("营业执照或身份证")};
    assert_int_equal(owner_for(HERS, r), PERSONAL_OWNER_UNKNOWN);
    r.listed_as = BYTES_LIT("营业执照");
    assert_int_equal(owner_for(HERS, r), PERSONAL_NOT_PERSONAL);
    r = (struct personal_document_attributes){BYTES_LIT("loan.contract"),
                                              .subject_name = BYTES_LIT("宋海涛")};
    assert_int_equal(owner_for(HERS, r), PERSONAL_NOT_PERSONAL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_authorisation_is_its_subjects),
        cmocka_unit_test(a_number_counts_before_a_name),
        cmocka_unit_test(a_licence_and_a_contract_are_nobodys),
    };
    RUN_TESTS(tests);
}
