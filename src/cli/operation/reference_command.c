/* guzheng reference: shows and replaces the holidays and LPR quotes that an operator has added. */
#include <stdio.h>

#include "base/beijing.h"
#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/operation/config_checks_by_process.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"
#include "host/file.h"
#include "host/host.h"
#include "process/process.h"
#include "process/process_store.h"
#include "process/reference_file.h"

static const char usage[] =
    "usage: guzheng reference show --config F\n"
    "       guzheng reference load FILE --config F\n"
    "  补充节假日安排和贷款市场报价利率 (LPR)，无须升级或重启。F 是银行或受理平台的配置。\n"
    "  show  输出已导入的内容，并在标准错误说明两项数据截至何时\n"
    "  load  检查 FILE，并以其替换已导入的内容；有误的不作任何改动。每行一项，# 之后是注释：\n"
    "          放假 首日 末日 节日\n"
    "          上班 日期\n"
    "          LPR 公布日 一年期 五年期以上\n"
    "退出码：0 成功，1 拒绝或失败，2 参数错误\n";

/* `file` is NULL for `show`. */
static enum gz_err run_reference_command(const char *config, const char *file, struct buf *why)
{
    DEFER(config_free) struct config *c = NULL;
    DEFER(buf_fini) struct buf        given = {0}, stored = {0};
    struct reference_data             data;
    char                              day[DATE_TEXT_SIZE];
    TRY(process_read_either_config(config, &c, why));
    if (file != NULL && file_read(file, REFERENCE_FILE_MAX, &given) != GZ_OK)
        return refusef(why, GZ_IO, "%s 无法读取或超过 256 KB，请核对文件名和权限", file);
    if (file != NULL) TRY(reference_file_replace(c, buf_bytes(&given), why));
    const enum gz_err e = reference_file_read(c, &stored, &data, why);
    if (file == NULL && stored.n > 0)
        printf("%.*s\n", (int)stored.n - (stored.p[stored.n - 1] == '\n'), (const char *)stored.p);
    TRY(e);
    fprintf(file == NULL ? stderr : stdout, "%s节假日安排截至 %d 年，LPR 适用至 %s\n",
            file == NULL ? "" : "已导入，数秒内生效。", reference_data_last_year(&data),
            date_encode(reference_data_last_lpr_day(&data), day));
    return fflush(stdout) == 0 ? GZ_OK : GZ_IO;
}

int command_reference(int argc, char **argv)
{
    DEFER(buf_fini) struct buf  why = {0};
    const char                 *config = NULL;
    bool                        is_help = false;
    const struct command_option options[] = {
        {"config", .text = &config}, {"help", .flag = &is_help}, {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    const bool loads = argc == optind + 2 && strcmp(argv[optind], "load") == 0;
    const bool shows = argc == optind + 1 && strcmp(argv[optind], "show") == 0;
    if (config == NULL || !(loads || shows)) return print_usage_and_fail(usage);
    const enum gz_err e = run_reference_command(config, loads ? argv[optind + 1] : NULL, &why);
    return process_say("reference", loads ? "未导入" : "无法读取", e, &why) == GZ_OK
               ? STATUS_OK
               : PROCESS_FAILED;
}

void check_reference_data(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    struct reference_data      data;
    if (reference_file_read(c->config, &text, &data, &why) != GZ_OK) {
        check_report_add_problemf(
            c, CHECK_WARNING, "folder",
            "补充的节假日和 LPR 无法读取：请用 guzheng reference show 查看原因");
        return;
    }
    const int year = reference_data_missing_year(&data, date_in_beijing(clock_now()));
    if (year != 0)
        check_report_add_problemf(c, CHECK_WARNING, "folder",
                                  "缺少 %d 年的节假日安排：请用 guzheng reference load 补充", year);
}
