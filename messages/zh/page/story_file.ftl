# en: 9d1028af
httpError = { $address }：服务器返回 { $status }。请检查站点是否在该地址发布了故事文件。
# en: 0a2b0ae8
foundWebPage = { $address }：得到的是网页，不是故事。请检查站点是否在该地址发布了故事文件。
# en: b88ef137
unreachable = { $address }：无法获取文件。请检查地址和网络连接；跨源访问需要对方允许（CORS）。
