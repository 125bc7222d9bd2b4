/* What needs no store, and sends nothing; e2e/test_objects.py has the rest. */
#include "check.h"
#include "vault/blob_object.h"

#define PAGE(inside) BYTES_LIT("<ListBucketResult xmlns='urn:s3'>" inside "</ListBucketResult>")
#define LAST         "<IsTruncated>false</IsTruncated>"
#define NAME         "0123456789abcdef0123456789abcdef"

static enum gz_err note_key(void *ctx, const char *key, struct time written)
{
    return buf_addf(ctx, "%s@%lld", key, (long long)written.s);
}

static void pages_lead_on_and_end(void **state)
{
    DEFER(buf_fini) struct buf seen = {0}, next = {0};
    const struct bytes first = PAGE("<IsTruncated>true</IsTruncated><Contents><Key>a&amp;b</Key>"
                                    "<LastModified>1970-01-01T00:01:00.000Z</LastModified>"
                                    "</Contents><NextContinuationToken>t</NextContinuationToken>");
    (void)state;
    assert_int_equal(s3_xml_page(first, note_key, &seen, &next), GZ_OK);
    assert_true(bytes_eq(buf_bytes(&seen), BYTES_LIT("a&b@60")));
    assert_true(bytes_eq(buf_bytes(&next), BYTES_LIT("t")));
    assert_int_equal(s3_xml_page(first, note_key, &seen, &next), GZ_MALFORMED);
    assert_int_equal(s3_xml_page(PAGE(LAST), note_key, &seen, &next), GZ_OK);
    assert_int_equal(next.n, 0);
}

static void a_doubtful_page_is_not_the_last(void **state)
{
    DEFER(buf_fini) struct buf seen = {0}, next = {0};
    const struct bytes         pages[] = {
                {0},
                PAGE(""),
                PAGE("<IsTruncated>true</IsTruncated><NextMarker>of version 1</NextMarker>"),
                PAGE(LAST "<Contents><Key>without a time</Key></Contents>"),
                BYTES_LIT("<ListBucketResult>" LAST),
                BYTES_LIT("<!DOCTYPE a><ListBucketResult>" LAST "</ListBucketResult>"),
    };
    (void)state;
    for (size_t i = 0; i < COUNT_OF(pages); i++)
        assert_int_equal(s3_xml_page(pages[i], note_key, &seen, &next), GZ_MALFORMED);
    assert_int_equal(seen.n, 0);
}

static void only_our_names_are_blobs(void **state)
{
    char name[BLOB_NAME_SIZE + 1];
    (void)state;
    assert_true(blob_object_name(NAME ".segments", name));
    assert_string_equal(name, NAME);
    assert_false(blob_object_name(NAME "0", name));
    assert_false(blob_object_name(NAME "/" NAME, name));
    assert_false(blob_object_name("owner", name));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pages_lead_on_and_end),
        cmocka_unit_test(a_doubtful_page_is_not_the_last),
        cmocka_unit_test(only_our_names_are_blobs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
