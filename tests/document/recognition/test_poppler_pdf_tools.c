/* Tests what starting one of Poppler's tools costs the server. */
#include "document/recognition/poppler_pdf_tools.h"

#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include "check.h"

static long count_page_faults(void)
{
    struct rusage usage;
    assert_int_equal(getrusage(RUSAGE_SELF, &usage), 0);
    return usage.ru_minflt;
}

/* A copy takes time in proportion to the memory, and then each page faults when it is written. */
static void the_servers_memory_is_not_copied_for_a_tool(void **)
{
    enum { PAGES = 4096 };
    static const char pdf[] = "%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n"
                              "2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n"
                              "3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 99 99]>>endobj\n"
                              "trailer<</Root 1 0 R>>\n%%EOF\n";
    const size_t      size = PAGES * (size_t)sysconf(_SC_PAGESIZE);
    void    *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    unsigned n = 0;
    assert_ptr_not_equal(memory, MAP_FAILED);
    (void)madvise(memory, size, MADV_NOHUGEPAGE);
    memset(memory, 1, size);

    assert_ok(pdf_tool_count_pages(bytes_str(pdf), &n));
    assert_int_equal(n, 1);

    const long before = count_page_faults();
    memset(memory, 2, size);
    assert_in_range(count_page_faults() - before, 0, PAGES / 2);
    assert_int_equal(munmap(memory, size), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_servers_memory_is_not_copied_for_a_tool),
    };
    RUN_TESTS(tests);
}
