/* guzheng reference: shows and replaces the holidays and LPR quotes that an operator has added. */
#include <stdio.h>

#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/operation/config_checks_by_process.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"
#include "host/file.h"
#include "host/host.h"
#include "process/process.h"
#include "process/process_store.h"
#include "process/reference_load.h"

static const char usage[] =
    "usage: guzheng reference show --config F\n"
    "       guzheng reference load FILE --config F --by NAME --reason TEXT\n"
    "       guzheng reference load FILE --config F --dry-run\n"
    "  补充节假日安排和贷款市场报价利率 (LPR)，无须升级或重启。F 是银行或受理平台的配置。\n"
    "  show  输出已导入的内容，并在标准错误说明其版本和两项数据截至何时\n"
    "  load  检查 FILE，并以其替换已导入的内容，列出新增和删除的各项；有误的不作任何改动。\n"
    "        每行一项，# 之后是注释：\n"
    "          放假 首日 末日 节日\n"
    "          上班 日期\n"
    "          LPR 公布日 一年期 五年期以上\n"
    "          更正 LPR 公布日 一年期 五年期以上    （更正程序自带的一期）\n"
    "  --by、--reason  经办人和理由，与每项改动一同记入操作日志\n"
    "  --dry-run       只检查并列出改动，不导入\n"
    "退出码：0 成功，1 拒绝或失败，2 参数错误\n";

static enum gz_err print_version_and_reach(FILE *to, struct bytes text, struct buf *why)
{
    struct reference_data data;
    char                  day[DATE_TEXT_SIZE];
    TRY(reference_data_decode_stored(text, &data, why));
    fprintf(to, "节假日安排截至 %d 年，LPR 适用至 %s\n", reference_data_last_year(&data),
            date_encode(data.last_lpr_day, day));
    if (text.n > 0) fprintf(to, "版本 %s\n", reference_file_version(text).text);
    if (data.ignored_line != 0)
        fprintf(to, "第 %d 行不起作用，请用 load --dry-run 查看原因\n", data.ignored_line);
    return fflush(stdout) == 0 ? GZ_OK : GZ_IO;
}

/* A damaged text is printed too, so that it can be repaired. */
static enum gz_err show_reference_data(const struct config *c, struct buf *why)
{
    DEFER(buf_fini) struct buf stored = {0};
    struct reference_data      data;
    const enum gz_err          e = reference_file_read(c, &stored, &data, why);
    if (stored.n > 0)
        printf("%.*s\n", (int)stored.n - (stored.p[stored.n - 1] == '\n'), (const char *)stored.p);
    TRY(e);
    return print_version_and_reach(stderr, buf_bytes(&stored), why);
}

static bool is_readable(const char *option)
{
    return option != NULL && text_is_utf8(bytes_str(option)) &&
           text_says_something(bytes_str(option));
}

static enum gz_err load_reference_data(const struct config *c, const char *file,
                                       struct reference_load load, struct buf *why)
{
    DEFER(buf_fini) struct buf text = {0}, changes = {0};
    if (!load.is_preview && (!is_readable(load.by) || !is_readable(load.reason)))
        return refuse(why, GZ_MALFORMED, "请用 --by 和 --reason 写明经办人和理由，须是 UTF-8 文字");
    if (file_read(file, REFERENCE_FILE_MAX, &text) != GZ_OK)
        return refusef(why, GZ_IO, "%s 无法读取或超过 256 KB，请核对文件名和权限", file);
    load.text = buf_bytes(&text);
    TRY(reference_load_run(c, &load, &changes, why));
    printf("%.*s%s", (int)changes.n, (const char *)changes.p,
           load.is_preview ? "检查通过，尚未导入。导入后" : "已导入，数秒内生效。");
    return print_version_and_reach(stdout, load.text, why);
}

int command_reference(int argc, char **argv)
{
    DEFER(config_free) struct config *c = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    struct reference_load             load = {0};
    const char                       *config = NULL;
    bool                              is_help = false;
    const struct command_option       options[] = {
        {"config", .text = &config},      {"by", .text = &load.by},
        {"reason", .text = &load.reason}, {"dry-run", .flag = &load.is_preview},
        {"help", .flag = &is_help},       {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    const bool loads = argc == optind + 2 && strcmp(argv[optind], "load") == 0;
    const bool shows = argc == optind + 1 && strcmp(argv[optind], "show") == 0;
    if (config == NULL || !(loads || shows)) return print_usage_and_fail(usage);
    enum gz_err e = process_read_either_config(config, &c, &why);
    if (e == GZ_OK)
        e = loads ? load_reference_data(c, argv[optind + 1], load, &why)
                  : show_reference_data(c, &why);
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
    if (data.ignored_line != 0)
        check_report_add_problemf(
            c, CHECK_WARNING, "folder",
            "补充的节假日和 LPR 第 %d 行不起作用：请用 guzheng reference show "
            "取出，再用 load --dry-run 查看原因",
            data.ignored_line);
    const int year = reference_data_missing_year(&data, date_in_beijing(clock_now()));
    if (year != 0)
        check_report_add_problemf(c, CHECK_WARNING, "folder",
                                  "缺少 %d 年的节假日安排：请用 guzheng reference load 补充", year);
}
