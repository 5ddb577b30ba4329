baseurl: /handbook
