/* What needs no store, and sends nothing; e2e/test_objects.py has the rest. */
#include "check.h"
#include "vault/blob_object.h"

#define PAGE(inside) BYTES_LIT("<ListBucketResult xmlns='urn:s3'>" inside "</ListBucketResult>")
#define LAST         "<IsTruncated>false</IsTruncated>"
#define MORE         "<IsTruncated>true</IsTruncated>"
#define TOKEN        "<NextContinuationToken>t</NextContinuationToken>"
#define OBJECT(key)                                                                                \
    "<Contents><Key>" key "</Key><LastModified>1970-01-01T00:01:00.000Z</LastModified></Contents>"
#define NAME "0123456789abcdef0123456789abcdef"

static enum gz_err note_key(void *ctx, const char *key, struct time written)
{
    return buf_addf(ctx, "%s@%lld", key, (long long)written.s);
}

/* Reads the page that *at asks for, and moves *at on. */
static enum gz_err turn_page(struct bytes page, struct s3_cursor *at, struct buf *seen)
{
    DEFER(s3_cursor_fini) struct s3_cursor next = {0};
    TRY(s3_xml_parse_listing_page(page, at, note_key, seen, &next));
    at->is_object_key = next.is_object_key;
    at->text.n = 0;
    return buf_add(&at->text, buf_bytes(&next.text));
}

static void pages_lead_on_and_end(void **)
{
    DEFER(buf_fini) struct buf             seen = {0};
    DEFER(s3_cursor_fini) struct s3_cursor at = {0};
    const struct bytes                     first = PAGE(MORE OBJECT("a&amp;b") TOKEN);
    assert_int_equal(turn_page(first, &at, &seen), GZ_OK);
    assert_true(bytes_eq(buf_bytes(&seen), BYTES_LIT("a&b@60")));
    assert_true(bytes_eq(buf_bytes(&at.text), BYTES_LIT("t")) && !at.is_object_key);
    assert_int_equal(turn_page(first, &at, &seen), GZ_MALFORMED);
    assert_int_equal(turn_page(PAGE(LAST), &at, &seen), GZ_OK);
    assert_int_equal(at.text.n, 0);
}

static void without_a_token_the_list_goes_on_behind_the_last_key(void **)
{
    DEFER(buf_fini) struct buf             seen = {0};
    DEFER(s3_cursor_fini) struct s3_cursor at = {0};
    const struct bytes                     first = PAGE(MORE OBJECT("a") OBJECT("b"));
    assert_int_equal(turn_page(first, &at, &seen), GZ_OK);
    assert_true(bytes_eq(buf_bytes(&at.text), BYTES_LIT("b")) && at.is_object_key);
    assert_int_equal(turn_page(first, &at, &seen), GZ_MALFORMED);
    assert_int_equal(turn_page(PAGE(MORE OBJECT("a") TOKEN), &at, &seen), GZ_MALFORMED);
    assert_int_equal(turn_page(PAGE(MORE OBJECT("c") TOKEN), &at, &seen), GZ_OK);
    assert_true(bytes_eq(buf_bytes(&at.text), BYTES_LIT("c")) && at.is_object_key);
    assert_true(bytes_eq(buf_bytes(&seen), BYTES_LIT("a@60b@60c@60")));
}

static void a_doubtful_page_is_not_the_last(void **)
{
    DEFER(buf_fini) struct buf seen = {0};
    const struct bytes         pages[] = {
        {0},
        PAGE(""),
        PAGE("<IsTruncated>true</IsTruncated><NextMarker>of version 1</NextMarker>"),
        PAGE(LAST "<Contents><Key>without a time</Key></Contents>"),
        BYTES_LIT("<ListBucketResult>" LAST),
        BYTES_LIT("<!DOCTYPE a><ListBucketResult>" LAST "</ListBucketResult>"),
    };
    for (size_t i = 0; i < COUNT_OF(pages); i++)
        assert_int_equal(turn_page(pages[i], &(struct s3_cursor){0}, &seen), GZ_MALFORMED);
    assert_int_equal(seen.n, 0);
}

static void only_our_names_are_blobs(void **)
{
    char name[BLOB_NAME_SIZE + 1];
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
        cmocka_unit_test(without_a_token_the_list_goes_on_behind_the_last_key),
        cmocka_unit_test(a_doubtful_page_is_not_the_last),
        cmocka_unit_test(only_our_names_are_blobs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
