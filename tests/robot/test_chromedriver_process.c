/* The driver chooses a port that is free for IPv6, and exits if another program has it for IPv4. */
#include "robot/chromedriver_process.h"

#include "folder_fixture.h"

/* Starts a driver whose first `failures` starts find their port taken. */
static enum gz_err start_driver(int failures, struct chromedriver_process *out, struct buf *why)
{
    DEFER(buf_fini) struct buf script = {0};
    assert_ok(buf_addf(&script,
                       "#!/bin/sh\necho >>\"$0.starts\"\n"
                       "[ $(wc -l <\"$0.starts\") -gt %d ] ||\n"
                       "    { echo 'IPv4 port not available. Exiting...'; exit 1; }\n"
                       "echo 'ChromeDriver was started successfully on port 41299.'\n",
                       failures));
    assert_ok(file_create(in_folder("driver"), buf_bytes(&script), 0700));
    return chromedriver_process_start(in_folder("driver"), NULL, out, why);
}

static void a_taken_port_is_chosen_anew(void **)
{
    DEFER(buf_fini) struct buf                                   why = {0};
    DEFER(chromedriver_process_stop) struct chromedriver_process driver = {0};
    assert_ok(start_driver(2, &driver, &why));
    assert_int_equal(driver.port, 41299);
    assert_int_equal(why.n, 0);
}

static void a_lack_of_ports_is_named(void **)
{
    DEFER(buf_fini) struct buf  why = {0};
    struct chromedriver_process driver = {0};
    assert_int_equal(start_driver(1000, &driver, &why), GZ_IO);
    assert_true(bytes_starts(buf_bytes(&why), BYTES_LIT("浏览器驱动找不到空闲的端口")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FOLDER_TEST(a_taken_port_is_chosen_anew),
        FOLDER_TEST(a_lack_of_ports_is_named),
    };
    RUN_TESTS(tests);
}
